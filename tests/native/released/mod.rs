//! Both promises of a release: programs that were written against it keep working, and what users stored with it opens.
//! The programs and files are in `tests/released/`.

mod command_line;
mod library;
mod stored;

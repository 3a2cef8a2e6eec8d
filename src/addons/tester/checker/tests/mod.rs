//! Tests the checker without processes: on messages from the simulation, on single messages, and on scripted runs.

mod applied_tests;
mod design_tests;
mod hint_tests;
mod run;
mod run_tests;
mod simulation_tests;
mod spelling_tests;

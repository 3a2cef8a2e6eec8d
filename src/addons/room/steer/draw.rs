//! Lays the interface out for the size of the terminal.

use ratatui::Frame;
use ratatui::layout::Constraint::{Fill, Length};
use ratatui::layout::{Layout, Rect};
use ratatui::style::{Color, Style, Stylize};
use ratatui::text::{Line, Span, Text};
use ratatui::widgets::{Block, Borders, List, ListState, Paragraph};

use super::app::{App, Focus};
use super::detail::detail;
use super::tree::Item;
use crate::host::output::printable;

/// A terminal with fewer columns shows either the tree or the detail view.
const WIDE_COLUMNS: u16 = 70;
/// A terminal that isn't wide, or has fewer rows, shows only the input box that is in use.
const ROOMY_ROWS: u16 = 16;
const MAX_TREE_COLUMNS: u16 = 48;

fn is_roomy(screen: Rect) -> bool {
    screen.width >= WIDE_COLUMNS && screen.height >= ROOMY_ROWS
}

/// Whether the keyboard goes to the command box.
fn is_typing_command(app: &App) -> bool {
    matches!(app.focus, Focus::Inject(_) | Focus::Start)
}

/// All text passes through here.
fn safe(text: &str) -> String {
    printable(text).replace(['\n', '\t'], " ")
}

/// Breaks at spaces, and inside a word that is longer than a line. All lines get the indentation of the first.
fn wrap(text: &Span<'_>, width: u16) -> Vec<Line<'static>> {
    let content = safe(&text.content);
    let words = content.trim_start_matches(' ');
    let indent = &content[..content.len() - words.len()];
    let fits = |text: &str| indent.len() + Span::raw(text.trim_end()).width() <= width.into();
    let mut lines = Vec::new();
    let mut line = String::new();
    for word in words.split_inclusive(' ') {
        let is_whole = fits(word);
        for piece in word.split_inclusive(|_| !is_whole) {
            if !line.is_empty() && !fits(&format!("{line}{piece}")) {
                lines.push(std::mem::take(&mut line));
            }
            line += piece;
        }
    }
    lines.push(line);
    lines.iter().map(|line| Line::styled(format!("{indent}{}", line.replace('\u{a0}', " ")), text.style)).collect()
}

/// Draws the whole screen. From top to bottom, that is the banner, the tree beside the detail view, the search box
/// beside the command box, the notice, and the key help. `list` remembers how far the tree is scrolled.
pub(super) fn draw(frame: &mut Frame<'_>, app: &mut App, list: &mut ListState, has_colors: bool) {
    let screen = frame.area();
    let banner = banner_lines(app, screen);
    let notice = notice_lines(app, screen);
    let keys = wrap(&keys(app).dim(), screen.width);

    // None of the three texts may take more than a third of the screen.
    let text_height = |lines: &[Line<'_>]| {
        let rows = u16::try_from(lines.len()).unwrap_or(screen.height);
        Length(rows.min(screen.height.div_ceil(3)))
    };
    let heights =
        [text_height(&banner), Fill(1), Length(box_height(app, screen)), text_height(&notice), text_height(&keys)];
    let [banner_area, body_area, boxes_area, notice_area, keys_area] = Layout::vertical(heights).areas(screen);

    frame.render_widget(Text::from(banner), banner_area);
    frame.render_widget(Text::from(notice), notice_area);
    frame.render_widget(Text::from(keys), keys_area);
    draw_body(frame, body_area, app, list);
    draw_boxes(frame, boxes_area, app);

    // Only the colors go. Bold and reversed text stay, since they mark the focus and the selection.
    if !has_colors {
        for cell in &mut frame.buffer_mut().content {
            cell.fg = Color::Reset;
        }
    }
}

fn banner_lines(app: &App, screen: Rect) -> Vec<Line<'static>> {
    let Some(banner) = &app.banner else { return Vec::new() };
    let mut lines = wrap(&banner.clone().red().reversed().bold(), screen.width);
    // In a small terminal, seeing the room matters more than the full reason for the banner.
    if !is_roomy(screen) {
        lines.truncate(2);
    }
    lines
}

/// A question that waits for confirmation, or else the result of the last command.
fn notice_lines(app: &App, screen: Rect) -> Vec<Line<'static>> {
    let notice = match (&app.focus, &app.notice) {
        (Focus::Confirm(_, question), _) => question.clone().yellow().bold(),
        (_, Some(Ok(text))) => text.clone().green(),
        (_, Some(Err(text))) => text.clone().red().bold(),
        // An empty line keeps the layout from jumping when a notice appears.
        (_, None) if is_roomy(screen) => Span::default(),
        (_, None) => return Vec::new(),
    };
    wrap(&notice, screen.width)
}

/// The height of the input boxes: one line of text, and the borders that [`panel`] gives them.
fn box_height(app: &App, screen: Rect) -> u16 {
    let is_box_in_use = is_typing_command(app) || app.focus == Focus::Search || !app.tree.filter.is_empty();
    if is_roomy(screen) {
        3
    } else if is_box_in_use {
        2
    } else {
        0
    }
}

/// Splits an area into two columns. The tree's rows are short, so the left column is the narrower one.
fn side_by_side(area: Rect, screen: Rect) -> [Rect; 2] {
    let left_width = (screen.width / 5 * 2).min(MAX_TREE_COLUMNS);
    Layout::horizontal([Length(left_width), Fill(1)]).areas(area)
}

/// The title and the borders of a panel. In a small terminal it has only a top border.
fn panel(title: &str, has_focus: bool, screen: Rect) -> Block<'static> {
    let borders = if is_roomy(screen) { Borders::ALL } else { Borders::TOP };
    let style = if has_focus { Style::new().cyan().bold() } else { Style::new().dim() };
    let title = Span::styled(format!(" {} ", safe(title)), Style::new().not_dim());
    Block::new().borders(borders).border_style(style).title(title)
}

/// Draws the tree and the detail view or, in a narrow terminal, whichever of them is in use.
fn draw_body(frame: &mut Frame<'_>, area: Rect, app: &mut App, list: &mut ListState) {
    let screen = frame.area();
    let [tree_area, detail_area] = if screen.width >= WIDE_COLUMNS {
        side_by_side(area, screen)
    } else if matches!(app.focus, Focus::Detail | Focus::Inject(_)) {
        [Rect::ZERO, area]
    } else {
        [area, Rect::ZERO]
    };
    draw_tree(frame, tree_area, app, list, panel("Rooms", app.focus == Focus::Tree, screen));
    if !detail_area.is_empty() {
        let (title, text) = detail(app);
        let block = panel(&title, app.focus == Focus::Detail, screen);
        draw_detail(frame, detail_area, app, &text, block);
    }
}

/// Draws the search box and the command box or, in a small terminal, whichever of them is in use.
fn draw_boxes(frame: &mut Frame<'_>, area: Rect, app: &App) {
    let screen = frame.area();
    let is_typing = is_typing_command(app);
    let [search_area, command_area] = if is_roomy(screen) {
        side_by_side(area, screen)
    } else if is_typing {
        [Rect::ZERO, area]
    } else {
        [area, Rect::ZERO]
    };
    let is_searching = app.focus == Focus::Search;
    draw_box(frame, search_area, &app.tree.filter, is_searching, panel("Search (/)", is_searching, screen));
    let command = if is_typing { app.input.as_str() } else { "" };
    draw_box(frame, command_area, command, is_typing, command_panel(app, screen));
}

/// The frame of the command box. Its title says what the box would do, and its bottom border shows the last step that
/// was injected into the selected room.
fn command_panel(app: &App, screen: Rect) -> Block<'static> {
    let selected_room = app.selected().and_then(Item::room);
    let target_code = match &app.focus {
        Focus::Inject(code) => Some(code),
        Focus::Start => None,
        Focus::Tree | Focus::Detail | Focus::Search | Focus::Confirm(..) => selected_room.map(|room| &room.code),
    };
    let title = match target_code {
        Some(code) => format!("Inject a step into {code} (i)"),
        None => "Start a room of a definition (s)".to_string(),
    };
    let mut block = panel(&title, is_typing_command(app), screen);
    if is_roomy(screen)
        && app.focus != Focus::Start
        && let Some(step) = selected_room.and_then(|room| room.steps.last())
    {
        block = block.title_bottom(format!(" Step {}: {} ", step.number, safe(&step.text)).not_dim());
    }
    block
}

/// The help line, which lists the keys that work at the moment.
fn keys(app: &App) -> String {
    let own = match app.selected() {
        Some(Item::Definition(_)) => "x remove,",
        item if item.and_then(Item::room).is_some() => "i inject,n next,b back,x stop,",
        _ => "",
    };
    let keys = match app.focus {
        Focus::Tree => format!("↑↓←→ move,Tab info,{own}s start,/ search,q quit"),
        Focus::Detail => format!("↑↓ scroll,Tab tree,{own}s start,/ search,q quit"),
        Focus::Search => "↑↓ move,Enter keep,Esc clear".to_string(),
        Focus::Inject(_) => "Enter inject,Ctrl-U clear,Esc close,such as: crash n3".to_string(),
        Focus::Start => "Enter start (without a name: an empty cluster),Esc cancel".to_string(),
        Focus::Confirm(..) => "y yes,any other key: no".to_string(),
    };
    // No line ends between a key and its meaning.
    keys.split(',').map(|key| key.replacen(' ', "\u{a0}", 1)).collect::<Vec<_>>().join("  ")
}

fn draw_tree(frame: &mut Frame<'_>, area: Rect, app: &App, list: &mut ListState, block: Block<'_>) {
    let rows = app.tree.rows(&app.overview);
    let lines = rows.iter().map(|row| {
        let mark = row.is_open.map_or(' ', |is_open| if is_open { '▾' } else { '▸' });
        let line = Line::raw(format!("{}{mark} {}", "  ".repeat(row.path.len() - 1), safe(&row.label)));
        match row.item {
            Item::Request(owner, number, _) if owner.client.latest.first().is_some_and(|new| new.number == number) => {
                line.bold()
            }
            Item::Warnings(_) => line.yellow(),
            _ => line,
        }
    });
    // After a collapse or in a larger terminal, rows must not stay hidden above an empty end.
    *list.offset_mut() = list.offset().min(rows.len().saturating_sub(block.inner(area).height.into()));
    list.select(Some(app.tree.position(&rows)));
    frame.render_stateful_widget(List::new(lines).block(block).highlight_style(Style::new().reversed()), area, list);
}

fn draw_detail(frame: &mut Frame<'_>, area: Rect, app: &mut App, text: &[Span<'_>], mut block: Block<'_>) {
    let inner = block.inner(area);
    let lines: Vec<_> = text.iter().flat_map(|paragraph| wrap(paragraph, inner.width)).collect();
    app.page = inner.height.into();
    app.scroll = app.scroll.min(lines.len().saturating_sub(app.page));
    if lines.len() > app.page {
        let shown = format!(" {}–{}/{} ", app.scroll + 1, app.scroll + app.page, lines.len());
        block = block.title(Line::raw(shown).right_aligned());
    }
    let shown: Vec<_> = lines.into_iter().skip(app.scroll).take(app.page).collect();
    frame.render_widget(Paragraph::new(shown).block(block), area);
}

/// Shows the end of a text that is too long.
fn draw_box(frame: &mut Frame<'_>, area: Rect, text: &str, has_focus: bool, block: Block<'_>) {
    let inner = block.inner(area);
    let text = Span::raw(safe(text));
    let length = u16::try_from(text.width()).unwrap_or(u16::MAX);
    let hidden = length.saturating_sub(inner.width.saturating_sub(1));
    frame.render_widget(Paragraph::new(text).scroll((0, hidden)).block(block), area);
    if has_focus && !inner.is_empty() {
        frame.set_cursor_position((inner.x + length - hidden, inner.y));
    }
}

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

/// Columns and rows. A narrower terminal shows either the tree or the detail view, and a lower one only the box that is
/// in use.
const ROOMY: (u16, u16) = (70, 16);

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

/// `list` keeps how far the tree is scrolled.
pub(super) fn draw(frame: &mut Frame<'_>, app: &mut App, list: &mut ListState, has_colors: bool) {
    let Rect { width, height, .. } = frame.area();
    let is_wide = width >= ROOMY.0;
    let is_roomy = width >= ROOMY.0 && height >= ROOMY.1;
    let notice = match (&app.focus, &app.notice) {
        (Focus::Confirm(_, question), _) => Some(question.clone().yellow().bold()),
        (_, Some(Ok(text))) => Some(text.clone().green()),
        (_, Some(Err(text))) => Some(text.clone().red().bold()),
        (_, None) => is_roomy.then(Span::default),
    };
    let texts = [app.banner.clone().map(|text| text.red().reversed().bold()), notice, Some(keys(app).dim())];
    let [banner, notice, keys] = texts.map(|text| text.map_or_else(Vec::new, |text| wrap(&text, width)));
    // In a small terminal, the reason for the banner gives way to the room.
    let banner = if is_roomy { banner } else { banner.into_iter().take(2).collect() };
    let rows = |lines: &[Line<'_>]| Length(u16::try_from(lines.len()).unwrap_or(height).min(height.div_ceil(3)));
    let is_typing = matches!(app.focus, Focus::Inject(_) | Focus::Start);
    let has_box = is_typing || app.focus == Focus::Search || !app.tree.filter.is_empty();
    let box_rows = if is_roomy { 3 } else { 2 * u16::from(has_box) };
    let parts = [rows(&banner), Fill(1), Length(box_rows), rows(&notice), rows(&keys)];
    let [banner_area, body, boxes, notice_area, keys_area] = Layout::vertical(parts).areas(frame.area());
    for (lines, area) in [(banner, banner_area), (notice, notice_area), (keys, keys_area)] {
        frame.render_widget(Text::from(lines), area);
    }
    // The rows of the tree are short, so it gets the smaller half. Without room for both, one gets all of it.
    let halves = |area, has_both, prefers_right| match (has_both, prefers_right) {
        (true, _) => Layout::horizontal([Length((width / 5 * 2).min(48)), Fill(1)]).areas(area),
        (false, true) => [Rect::ZERO, area],
        (false, false) => [area, Rect::ZERO],
    };
    let [tree_area, detail_area] = halves(body, is_wide, matches!(app.focus, Focus::Detail | Focus::Inject(_)));
    let [search_area, command_area] = halves(boxes, is_roomy, is_typing);
    let borders = if is_roomy { Borders::ALL } else { Borders::TOP };
    let block = |title: &str, has_focus: bool| {
        let style = if has_focus { Style::new().cyan().bold() } else { Style::new().dim() };
        let title = Span::styled(format!(" {} ", safe(title)), Style::new().not_dim());
        Block::new().borders(borders).border_style(style).title(title)
    };
    draw_tree(frame, tree_area, app, list, block("Rooms", app.focus == Focus::Tree));
    if !detail_area.is_empty() {
        let (title, text) = detail(app);
        let block = block(&title, app.focus == Focus::Detail);
        draw_detail(frame, detail_area, app, &text, block);
    }
    let is_searching = app.focus == Focus::Search;
    draw_box(frame, search_area, &app.tree.filter, is_searching, block("Search (/)", is_searching));
    let room = app.selected().and_then(Item::room);
    let title = match (&app.focus, room.map(|room| &room.code)) {
        (Focus::Inject(code), _) | (Focus::Tree | Focus::Detail | Focus::Search | Focus::Confirm(..), Some(code)) => {
            format!("Inject a step into {code} (i)")
        }
        _ => "Start a room of a definition (s)".to_string(),
    };
    let mut command = block(&title, is_typing);
    if let Some(step) = room.and_then(|room| room.steps.last()).filter(|_| is_roomy && app.focus != Focus::Start) {
        command = command.title_bottom(format!(" Step {}: {} ", step.number, safe(&step.text)).not_dim());
    }
    draw_box(frame, command_area, if is_typing { &app.input } else { "" }, is_typing, command);
    if !has_colors {
        frame.buffer_mut().content.iter_mut().for_each(|cell| cell.fg = Color::Reset);
    }
}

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

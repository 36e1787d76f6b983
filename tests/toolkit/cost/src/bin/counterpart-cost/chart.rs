//! Draws the instructions of the servers as a bar chart in SVG, for the manual.

use std::fmt::{self, Write};

const WIDTH: u32 = 440;
const MARGIN: u32 = 16;
const TITLE_HEIGHT: u32 = 40;
/// A bar with its label above it.
const ROW_HEIGHT: u32 = 42;
const LONGEST_BAR: f64 = 350.0;

/// An image cannot see the theme of its page, so it brings its own background.
const STYLE: &str = "text { fill: #1f2933 } .title { font-weight: 600; font-size: 16px } \
                     .ours { fill: #1d4ed8 } .peer { fill: #9aa5b1 }";

/// The bars of one request, which have a scale of their own.
pub(crate) struct Panel {
    pub(crate) title: &'static str,
    pub(crate) bars: Vec<Bar>,
}

pub(crate) struct Bar {
    pub(crate) label: &'static str,
    pub(crate) is_ours: bool,
    /// The instructions, divided by those of the baseline.
    pub(crate) ratio: f64,
}

pub(crate) fn draw(panels: &[Panel]) -> Result<String, fmt::Error> {
    let mut shapes = String::new();
    let mut top = 0;
    for panel in panels {
        top += TITLE_HEIGHT;
        let title = panel.title;
        writeln!(shapes, r#"<text class="title" x="{MARGIN}" y="{}">{title}</text>"#, top - 8)?;

        let highest = panel.bars.iter().map(|bar| bar.ratio).fold(1.0, f64::max);
        for bar in &panel.bars {
            draw_bar(&mut shapes, bar, top, LONGEST_BAR * bar.ratio / highest)?;
            top += ROW_HEIGHT;
        }
    }

    let height = top + MARGIN;
    Ok(format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}" role="img" font-family="system-ui, sans-serif" font-size="14">
<title>Instructions for one request, as a ratio to axum by hand</title>
<style>{STYLE}</style>
<rect width="{WIDTH}" height="{height}" rx="10" fill="#f5f7fa"/>
{shapes}</svg>
"##
    ))
}

fn draw_bar(shapes: &mut String, bar: &Bar, top: u32, length: f64) -> fmt::Result {
    let Bar { label, is_ours, ratio } = bar;
    let class = if *is_ours { "ours" } else { "peer" };
    let end = f64::from(MARGIN) + length;

    writeln!(shapes, r#"<text x="{MARGIN}" y="{}">{label}</text>"#, top + 16)?;
    writeln!(
        shapes,
        r#"<rect class="{class}" x="{MARGIN}" y="{}" width="{length:.0}" height="16"/>"#,
        top + 22
    )?;
    writeln!(shapes, r#"<text x="{:.0}" y="{}">{ratio:.2}</text>"#, end + 8.0, top + 35)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_begin_at_zero_and_the_longest_fills_the_panel() {
        let bars = vec![
            Bar { label: "generated", is_ours: true, ratio: 0.5 },
            Bar { label: "by hand", is_ours: false, ratio: 2.0 },
        ];
        let chart = draw(&[Panel { title: "PUT", bars }]).unwrap();

        assert!(chart.contains(r#"<rect class="ours" x="16" y="62" width="88""#), "{chart}");
        assert!(chart.contains(r#"<rect class="peer" x="16" y="104" width="350""#), "{chart}");
        assert!(chart.contains(">0.50<") && chart.contains(r#"height="140""#), "{chart}");
    }
}

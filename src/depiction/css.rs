//! Formats lengths and points for SVG and CSS. A frame needs hundreds, so they can be appended to a shared
//! buffer.

use super::Point;
use crate::checked::narrow;

/// Formats tenths as CSS pixels.
pub fn px(tenths: i32) -> String {
    let mut text = String::new();
    push_px(&mut text, tenths);
    text
}

/// Formats a point as `x y`.
pub fn point_attr(point: Point) -> String {
    let mut text = String::new();
    push_point(&mut text, point);
    text
}

/// Appends a point as `x y`.
pub fn push_point(text: &mut String, point: Point) {
    push_px(text, point.x);
    text.push(' ');
    push_px(text, point.y);
}

/// Like [`polyline`], but leaves out the points that change the line by less than a quarter of a pixel. That saves time,
/// because messages' trails are written and parsed on every frame.
pub(crate) fn curved_line(points: &[Point]) -> String {
    let mut kept = Vec::new();
    let mut last = 0;
    for (at, point) in points.iter().enumerate() {
        let is_needed =
            |next: &Point| is_off_line(points[(last + at).div_ceil(2)], points[last], *next);
        if at == 0 || at - last == SKIPPED_MAX || points.get(at + 1).is_none_or(is_needed) {
            kept.push(*point);
            last = at;
        }
    }
    polyline(&kept)
}

/// The most consecutive points that may be left out of a simplified line. Only the middle point of a skipped stretch is
/// checked, so a longer stretch could hide an S-bend.
const SKIPPED_MAX: usize = 8;

fn is_off_line(point: Point, from: Point, to: Point) -> bool {
    let across = to.x - from.x;
    let down = to.y - from.y;
    let area = (point.x - from.x) * down - (point.y - from.y) * across;
    2 * area.abs() > 5 * across.abs().max(down.abs())
}

/// Returns the SVG path through these points.
pub(crate) fn polyline(points: &[Point]) -> String {
    let mut path = String::new();
    for point in points {
        path.push(if path.is_empty() { 'M' } else { 'L' });
        push_point(&mut path, *point);
    }
    path
}

fn push_px(text: &mut String, tenths: i32) {
    let size = tenths.unsigned_abs();
    if tenths < 0 {
        text.push('-');
    }
    text.push_str(&(size / 10).to_string());
    if let rest @ 1.. = size % 10 {
        text.push('.');
        text.push(char::from(b'0' + narrow::<u8>(rest)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tenths_are_pixels_with_at_most_one_decimal() {
        let texts = [0, 5, -5, 10, -10, 12_345, -12_345, i32::MIN, i32::MAX].map(px);
        let wanted =
            ["0", "0.5", "-0.5", "1", "-1", "1234.5", "-1234.5", "-214748364.8", "214748364.7"];
        assert_eq!(texts, wanted);
        assert_eq!(point_attr(Point { x: -15, y: 20 }), "-1.5 2");
    }
}

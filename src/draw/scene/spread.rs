//! Moves the marks of a timeline apart, so that none covers another.

use bivalent_wire::compact::CompactSort;

/// Returns a start for each of `marks`, which are given as (wanted start, width), so that they lie
/// side by side between 0 and `length`. Returns `None` if they do not fit.
///
/// The marks keep their order. Each moves right to clear the previous one, and left to clear the end.
/// The figure's `player.js` follows the same rule.
pub fn spread_marks(marks: &[(f64, f64)], length: f64) -> Option<Vec<f64>> {
    let mut order: Vec<(usize, u32)> =
        marks.iter().zip(0..).map(|((start, _), index)| (*start as usize, index)).collect();
    order.compact_sort();
    let order = order.iter().map(|(_, index)| *index as usize);

    let mut starts = vec![0.0; marks.len()];
    let mut free_from = 0.0;
    for index in order.clone() {
        let (wanted, width) = marks[index];
        starts[index] = wanted.max(free_from);
        free_from = starts[index] + width;
    }

    let mut free_to = length;
    for index in order.rev() {
        starts[index] = starts[index].min(free_to - marks[index].1);
        free_to = starts[index];
    }
    (free_to >= 0.0).then_some(starts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_lie_side_by_side_in_their_order_whenever_they_fit() {
        const WIDTH: f64 = 25.0;
        for subset in 0..1_u32 << 10 {
            let wanted = (0..10).filter(|bit| subset >> bit & 1 == 1);
            let marks: Vec<_> = wanted.map(|bit| (f64::from(bit) * 14.0, WIDTH)).collect();
            let starts = spread_marks(&marks, 150.0);
            assert_eq!(starts.is_some(), marks.len() <= 6, "{marks:?}");

            let starts = starts.unwrap_or_default();
            assert!(starts.array_windows().all(|&[a, b]| a + WIDTH <= b), "{starts:?}");
            assert!(starts.iter().all(|it| (0.0..=150.0 - WIDTH).contains(it)), "{starts:?}");
        }
    }

    #[test]
    fn only_crowded_marks_move() {
        let marks = [(60.0, 30.0), (10.0, 20.0), (61.0, 20.0), (180.0, 20.0), (175.0, 20.0)];
        assert_eq!(spread_marks(&marks, 200.0), Some(vec![60.0, 10.0, 90.0, 180.0, 160.0]));
    }
}

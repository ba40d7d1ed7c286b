//! Counting actions towards the permits that cover them.
//!
//! If a single permit covers each action, this is bipartite matching, which is fast. An action whose links
//! need several permits has a choice of permits, and a later action may force another choice. That case is as
//! hard as vertex cover, so it uses a bounded search.

/// For each part of an action, the indexes of the permits that cover it. One use of a permit covers all
/// matching parts of the same action.
pub(super) type Parts = Vec<Vec<usize>>;

/// Max choices tried for a list of actions. A person's actions need only a few.
const MAX_CHOICES: usize = 2_000;

/// The first action that exceeds the permits, and the permits that are used up by then. `limits` has the limit
/// of each permit.
pub(super) fn first_too_many(limits: &[usize], actions: &[Parts]) -> Option<(usize, Vec<usize>)> {
    let full_after = |count: usize| Search::new(limits, &actions[..count]).full();
    let mut full = full_after(actions.len())?;
    // If a list fits, so does every prefix, so binary search finds the first action that does not.
    let (mut fit, mut too_many) = (0, actions.len());
    while fit + 1 < too_many {
        let middle = usize::midpoint(fit, too_many);
        match full_after(middle) {
            Some(found) => (too_many, full) = (middle, found),
            None => fit = middle,
        }
    }
    Some((too_many - 1, full))
}

/// Drops each part that is covered whenever another part is.
pub(super) fn least(mut parts: Parts) -> Parts {
    parts.sort_by_key(Vec::len);
    let mut least = Parts::new();
    for part in parts {
        if !least.iter().any(|other| other.iter().all(|index| part.contains(index))) {
            least.push(part);
        }
    }
    least
}

/// For each permit, the parts counted towards it. A part is the list of permits that could cover it.
type Counted<'a> = Vec<Vec<&'a [usize]>>;

struct Search<'a> {
    limits: &'a [usize],
    actions: &'a [Parts],
    choices: usize,
    /// The permits that were used up when the search first reached the last action.
    full: Option<Vec<usize>>,
}

impl<'a> Search<'a> {
    const fn new(limits: &'a [usize], actions: &'a [Parts]) -> Self {
        Self { limits, actions, choices: MAX_CHOICES, full: None }
    }

    /// The used-up permits, if the actions cannot all be counted.
    fn full(mut self) -> Option<Vec<usize>> {
        let counted: Counted<'a> = vec![Vec::new(); self.limits.len()];
        // If every part fits separately, no search is needed, however many parts there are.
        let mut each = counted.clone();
        if self.actions.iter().flatten().all(|part| make_room(self.limits, part, &mut each, &mut Vec::new()))
        {
            return None;
        }
        let fits = self.fits(0, &[], counted);
        let any_of_last = || self.actions.last().map_or_default(|parts| parts.concat());
        (!fits).then(|| self.full.unwrap_or_else(any_of_last))
    }

    /// Whether the actions from `nth` on fit too. Action `nth` already counts towards `chosen`.
    fn fits(&mut self, mut nth: usize, mut chosen: &[usize], mut counted: Counted<'a>) -> bool {
        while let Some(parts) = self.actions.get(nth) {
            let is_open = |part: &&Vec<usize>| !part.iter().any(|index| chosen.contains(index));
            let open: Vec<_> = parts.iter().filter(is_open).collect();
            if let Some(&part) = open.first() {
                let before = (parts.len() > 1).then(|| counted.clone());
                if !self.count(nth, part, &mut counted) {
                    return false;
                }
                // For an action with several parts the choice matters: try first the permit that covers most
                // of them.
                if let Some(before) = before {
                    let mut permits: Vec<_> = part.chunks(1).collect();
                    permits.sort_by_key(|index| open.iter().filter(|part| !part.contains(&index[0])).count());
                    return permits.into_iter().any(|index| self.fits_by(nth, index, chosen, before.clone()));
                }
            }
            (nth, chosen) = (nth + 1, &[]);
        }
        true
    }

    /// Like `fits`, but the action also counts towards one more permit that covers one of its parts.
    fn fits_by(
        &mut self,
        nth: usize,
        permit: &'a [usize],
        chosen: &[usize],
        mut counted: Counted<'a>,
    ) -> bool {
        if self.choices == 0 {
            return false;
        }
        self.choices -= 1;
        self.count(nth, permit, &mut counted) && self.fits(nth, &[chosen, permit].concat(), counted)
    }

    /// Counts a part of an action, if there is room for it.
    fn count(&mut self, nth: usize, part: &'a [usize], counted: &mut Counted<'a>) -> bool {
        let mut full = Vec::new();
        let has_room = make_room(self.limits, part, counted, &mut full);
        if !has_room && nth + 1 == self.actions.len() {
            self.full.get_or_insert(full);
        }
        has_room
    }
}

/// Counts a part towards a permit that covers it. If all those are used up, moves an already counted part to
/// another permit, recursively. `full` lists the permits known to have no room.
fn make_room<'a>(
    limits: &[usize],
    part: &'a [usize],
    counted: &mut Counted<'a>,
    full: &mut Vec<usize>,
) -> bool {
    for &permit in part {
        if full.contains(&permit) {
            continue;
        }
        if counted[permit].len() < limits[permit] {
            counted[permit].push(part);
            return true;
        }
        full.push(permit);
        for nth in 0..counted[permit].len() {
            if make_room(limits, counted[permit][nth], counted, full) {
                counted[permit][nth] = part;
                return true;
            }
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_ends_even_with_too_many_choices() {
        // Each action has the links of a ring of six, which three permits can cover.
        let ring: Parts = (0..6).map(|index| vec![index, (index + 1) % 6]).collect();
        let rings = vec![ring; 1_000];
        assert_eq!(first_too_many(&[1_000; 6], &rings), None, "there is room for each link by itself");
        assert_eq!(first_too_many(&[10; 6], &rings[..20]), None);
        assert_eq!(first_too_many(&[10; 6], &rings).map(|(first, _)| first), Some(20));
    }
}

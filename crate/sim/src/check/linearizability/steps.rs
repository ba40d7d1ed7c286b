//! Counts the work that a check may still do.

/// One step pays for looking at this many items. Fewer are free.
const FREE: usize = 128;

/// How much longer sorting takes than looking, per item.
const SORTING: u64 = 16;

/// The steps that the check of a key may still take. A step places an operation into an order. Looking at operations
/// and storing them is free as long as few are pending at once. With very many, that is what takes time and memory, so
/// it costs steps too.
///
/// Work that cannot be interrupted may cost more than is left. The debt is paid from the next share, so that no work is
/// done twice.
#[derive(Debug, Default)]
pub(super) struct Steps {
    left: u64,
    owed: u64,
}

impl Steps {
    /// Adds a share, and pays debts from it first.
    pub(super) fn grant(&mut self, share: u64) {
        let paid = self.owed.min(share);
        self.owed -= paid;
        self.left += share - paid;
    }

    /// Takes back what was not used.
    pub(super) const fn give_back(&mut self) -> u64 {
        std::mem::replace(&mut self.left, 0)
    }

    /// Whether finished work is not fully paid for.
    pub(super) const fn are_owed(&self) -> bool {
        self.owed > 0
    }

    pub(super) const fn left(&self) -> u64 {
        self.left
    }

    /// Charges for placing an operation into an order.
    pub(super) fn place(&mut self) {
        self.charge(1);
    }

    /// Charges for looking at items or storing them.
    pub(super) fn look(&mut self, at: usize) {
        self.charge(price_of_looking(at));
    }

    /// Charges for sorting items or putting them into a map.
    pub(super) fn sort(&mut self, things: usize) {
        self.charge(price_of_looking(things) * SORTING);
    }

    pub(super) fn charge(&mut self, price: u64) {
        let paid = price.min(self.left);
        self.left -= paid;
        self.owed += price - paid;
    }
}

/// The price of looking at this many items.
pub(super) const fn price_of_looking(at: usize) -> u64 {
    (at / FREE) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debts_are_paid_from_the_next_share() {
        let mut steps = Steps::default();
        steps.grant(2);
        steps.charge(5);
        assert!(steps.are_owed() && steps.left() == 0);
        steps.grant(3);
        assert!(!steps.are_owed() && steps.left() == 0);
        steps.grant(4);
        steps.place();
        assert_eq!((steps.give_back(), steps.left()), (3, 0));
    }
}

//! The crate [proptest](https://docs.rs/proptest), for [`test_with`](crate::Builder::test_with).
//!
//! proptest draws a `usize` from 64 random bits natively, and from 32 in WebAssembly, which changes every later value
//! too. The [`vec`](collection::vec) and [`select`](sample::select) here draw a `u32` instead, so that a seed gives the
//! same input on both. They shrink like proptest's own.

pub use ::proptest::*;

/// proptest's strategies for collections.
pub mod collection {
    use std::cell::RefCell;

    pub use ::proptest::collection::*;
    use ::proptest::strategy::{NewTree, Strategy, ValueTree};
    use ::proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

    /// Vectors of `element`, with a length in `size`.
    pub fn vec<T: Strategy>(element: T, size: impl Into<SizeRange>) -> VecStrategy<T> {
        VecStrategy { element, size: size.into() }
    }

    /// What [`vec()`] returns.
    #[derive(Clone, Debug)]
    #[must_use = "strategies do nothing unless used"]
    pub struct VecStrategy<T> {
        element: T,
        size: SizeRange,
    }

    impl<T: Strategy> Strategy for VecStrategy<T> {
        type Tree = VecValueTree<T::Tree>;
        type Value = Vec<T::Value>;

        fn new_tree(&self, runner: &mut TestRunner) -> NewTree<Self> {
            let lengths = self.size.end_excl().saturating_sub(self.size.start()) as u32;
            if lengths == 0 {
                return Err(format!("no length is in {:?}", self.size).into());
            }

            // Only proptest can build its vector's tree, so it gets a runner that can only draw this length.
            let nth = (0..lengths).new_tree(runner)?.current();
            let mut for_length =
                TestRunner::new_with_rng(runner.config().clone(), rng_that_draws(nth, lengths));

            let element = WithRunner { strategy: &self.element, runner: RefCell::new(runner) };
            ::proptest::collection::vec(element, self.size.clone()).new_tree(&mut for_length)
        }
    }

    /// A draw scales its bits to the range. These bits are in the middle of the nth part, read as 32 bits or as 64.
    fn rng_that_draws(nth: u32, count: u32) -> TestRng {
        let middle = ((2 * u64::from(nth) + 1) << 31) / u64::from(count);
        let bits = (middle as u32).to_le_bytes();
        TestRng::from_seed(RngAlgorithm::PassThrough, [bits, bits].as_flattened())
    }

    /// A strategy that draws from its own runner, and not from the one that it is given.
    #[derive(Debug)]
    struct WithRunner<'a, T> {
        strategy: &'a T,
        runner: RefCell<&'a mut TestRunner>,
    }

    impl<T: Strategy> Strategy for WithRunner<'_, T> {
        type Tree = T::Tree;
        type Value = T::Value;

        fn new_tree(&self, _: &mut TestRunner) -> NewTree<Self> {
            self.strategy.new_tree(&mut self.runner.borrow_mut())
        }
    }
}

/// proptest's strategies that choose from a collection.
pub mod sample {
    use std::borrow::Cow;
    use std::fmt::Debug;

    pub use ::proptest::sample::*;
    use ::proptest::strategy::Strategy;

    /// One of `values`. An earlier one counts as simpler.
    ///
    /// # Panics
    /// If there are none.
    #[track_caller]
    pub fn select<T: Clone + Debug + 'static>(
        values: impl Into<Cow<'static, [T]>>,
    ) -> impl Strategy<Value = T> + Clone {
        let values = values.into();
        assert!(!values.is_empty(), "select needs at least one value");

        (0..values.len() as u32).prop_map(move |nth| values[nth as usize].clone())
    }
}

/// proptest's most used names.
pub mod prelude {
    pub use ::proptest::prelude::*;

    /// proptest's modules, as in `prop::collection::vec`.
    pub mod prop {
        pub use ::proptest::prelude::prop::*;

        pub use crate::proptest::{collection, sample};
    }
}

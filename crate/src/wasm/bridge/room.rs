//! Makes wasm memory grow in large steps, since a recorded run needs more of it all the time.

use core::arch::wasm32::memory_size;

const PAGE: usize = 65_536;

/// Makes wasm memory grow by a quarter whenever it grows.
///
/// Left to the allocator it grows page by page. Each time JavaScript loses all its views of the memory, and its
/// garbage collector takes the whole memory for a new one: this costs more than the run itself.
#[derive(Debug, Default)]
pub(crate) struct Room {
    /// The size of the memory at the last look, in pages.
    pages: usize,
}

impl Room {
    /// If memory has grown since the last call, makes room for many more pages.
    #[inline]
    pub(crate) fn keep_ahead(&mut self) {
        if memory_size::<0>() != self.pages {
            reserve(memory_size::<0>() * PAGE / 4);
            self.pages = memory_size::<0>();
        }
    }
}

/// Grows the memory in one step, unless this many bytes are free.
fn reserve(bytes: usize) {
    // The allocator keeps what is freed and uses it up before it grows memory again. If there is no room for
    // this much, memory goes on growing page by page.
    let mut ahead: Vec<u8> = Vec::new();
    let _ = ahead.try_reserve_exact(bytes);

    // Without this the compiler removes both the allocation and the drop.
    drop(std::hint::black_box(ahead));
}

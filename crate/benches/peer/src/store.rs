//! The peer's state machine, since raft-rs has none. Unlike ours, it keeps no digest and does not check UTF-8.

use std::collections::BTreeMap;

use load::{DELETE, IN_SESSION, OPEN_SESSION, PUT};

#[derive(Default)]
pub struct Store {
    pairs: BTreeMap<Vec<u8>, Vec<u8>>,
    /// The number of each session's last command.
    sessions: BTreeMap<u64, u64>,
}

impl Store {
    pub fn apply(&mut self, index: u64, command: &[u8]) {
        // The leader's no-op is empty.
        let Some((&tag, mut fields)) = command.split_first() else { return };

        match tag {
            PUT => self.put(read_text(&mut fields), read_text(&mut fields)),
            DELETE => {
                self.pairs.remove(read_text(&mut fields));
            }
            OPEN_SESSION => {
                self.sessions.insert(index, 0);
            }
            IN_SESSION => {
                let [session, sequence, _] = [(); 3].map(|()| u64::from_le_bytes(read(&mut fields)));
                if let Some(last) = self.sessions.get_mut(&session)
                    && *last < sequence
                {
                    *last = sequence;
                    self.apply(index, fields);
                }
            }
            _ => unreachable!("no load has the tag {tag}"),
        }
    }

    #[inline]
    fn put(&mut self, key: &[u8], value: &[u8]) {
        if let Some(old) = self.pairs.get_mut(key) {
            value.clone_into(old);
        } else {
            self.pairs.insert(key.to_vec(), value.to_vec());
        }
    }

    pub fn pairs(&self) -> impl Iterator<Item = (&[u8], &[u8])> {
        self.pairs.iter().map(|(key, value)| (key.as_slice(), value.as_slice()))
    }

    /// The pairs, encoded as in our snapshots.
    pub fn snapshot(&self) -> Vec<u8> {
        let pairs_len: usize = self.pairs().map(|(key, value)| 8 + key.len() + value.len()).sum();
        let mut bytes = Vec::with_capacity(4 + pairs_len);

        bytes.extend_from_slice(&(self.pairs.len() as u32).to_le_bytes());
        for (key, value) in self.pairs() {
            for text in [key, value] {
                bytes.extend_from_slice(&(text.len() as u32).to_le_bytes());
                bytes.extend_from_slice(text);
            }
        }
        bytes
    }
}

fn read<const N: usize>(bytes: &mut &[u8]) -> [u8; N] {
    let (&first, rest) = bytes.split_first_chunk().expect("the command is complete");
    *bytes = rest;
    first
}

fn read_text<'a>(bytes: &mut &'a [u8]) -> &'a [u8] {
    let len = u32::from_le_bytes(read(bytes)) as usize;
    bytes.split_off(..len).expect("the command is complete")
}

//! Draws what a CS 3700 client requests next.

use md5::{Digest, Md5};
use oorandom::Rand32;

use crate::kv::{Op, Text};

/// A request of a CS 3700 client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NextRequest {
    /// The operation.
    pub op: Op,
    /// Whether this put replaces a get, because the client has no key to read.
    pub in_place_of_get: bool,
}

/// Draws a get of a key that the client has put itself, or a put. `own` has the client's acknowledged puts: each key
/// with its last value.
///
/// A put creates a key, with the key's MD5 digest as the value, or sets one of the client's keys to the digest of its
/// current value. Both are equally likely, but a client without keys always creates one.
///
/// The number of values drawn from `random` does not depend on what the client knows, and new keys have a source of
/// their own. So gets and puts come in the same order whether a cluster does well or badly.
pub fn next_request(random: &mut Rand32, keys: &mut Rand32, mix: f64, own: &[(Text, Text)]) -> NextRequest {
    let (get, new, which) = draw(random, mix);
    let in_place_of_get = get && own.is_empty();
    if own.is_empty() || (new && !get) {
        let key = fresh_key(keys);
        let value = md5_of(&key).as_str().into();
        return NextRequest { op: Op::Put { key: key.as_str().into(), value }, in_place_of_get };
    }
    let (key, value) = &own[(f64::from(which) * own.len() as f64) as usize];
    let key = key.clone();
    let op = if get { Op::Get { key } } else { Op::Put { key, value: md5_of(value).as_str().into() } };
    NextRequest { op, in_place_of_get }
}

/// What is drawn for each request: whether it is a get, whether a put creates a key, and otherwise which of the
/// client's keys it uses.
pub fn draw(random: &mut Rand32, mix: f64) -> (bool, bool, f32) {
    (chance(random, mix), chance(random, 0.5), random.rand_float())
}

/// The MD5 digest of a text as hexadecimal digits.
fn md5_of(text: &str) -> String {
    format!("{:032x}", u128::from_be_bytes(Md5::digest(text).into()))
}

fn fresh_key(random: &mut Rand32) -> String {
    const LETTERS: &[u8; 36] = b"abcdefghijklmnopqrstuvwxyz0123456789";
    (0..32).map(|_| char::from(LETTERS[random.rand_range(0..36) as usize])).collect()
}

fn chance(random: &mut Rand32, share: f64) -> bool {
    f64::from(random.rand_float()) < share
}

#[cfg(test)]
mod tests {
    use super::*;

    fn requests(mix: f64, own: &[(Text, Text)]) -> Vec<NextRequest> {
        let (mut random, mut keys) = (Rand32::new(5), Rand32::new(6));
        (0..1_000).map(|_| next_request(&mut random, &mut keys, mix, own)).collect()
    }

    fn own() -> Vec<(Text, Text)> {
        vec![("k".into(), "v".into()), ("l".into(), "w".into())]
    }

    #[test]
    fn a_client_without_keys_always_creates_one() {
        let requests = requests(0.25, &[]);
        let mut keys: Vec<_> = requests
            .iter()
            .map(|request| {
                let Op::Put { key, value } = &request.op else {
                    panic!("{} reads what is not there", request.op)
                };
                assert_eq!((key.len(), &**value), (32, &*md5_of(key)));
                key
            })
            .collect();
        keys.sort_unstable_by_key(ToString::to_string);
        keys.dedup();
        assert_eq!(keys.len(), 1_000, "no key comes twice");
        let gets = requests.iter().filter(|request| request.in_place_of_get).count();
        assert!((200..300).contains(&gets), "{gets} of 1,000 were to be gets");
    }

    #[test]
    fn gets_are_drawn_whatever_the_client_knows() {
        let gets = |own: &[(Text, Text)]| -> Vec<bool> {
            let get = |request: &NextRequest| request.in_place_of_get || matches!(request.op, Op::Get { .. });
            requests(0.4, own).iter().map(get).collect()
        };
        assert_eq!(gets(&[]), gets(&own()));
    }

    #[test]
    fn a_get_reads_one_of_the_clients_own_keys() {
        for request in requests(1.0, &own()) {
            assert!(matches!(&request.op, Op::Get { key } if ["k", "l"].contains(&&**key)), "{}", request.op);
            assert!(!request.in_place_of_get);
        }
    }

    #[test]
    fn digests_are_those_of_rfc_1321() {
        assert_eq!(md5_of("message digest"), "f96b697d7cb7938d525a2f31aaf161d0");
    }

    #[test]
    fn half_of_the_puts_create_a_key_and_the_others_digest_a_value() {
        let mut fresh = 0;
        for request in requests(0.0, &own()) {
            let Op::Put { key, value } = request.op else { panic!("{} is no put", request.op) };
            match own().iter().find(|(own, _)| *own == key) {
                Some((_, last)) => assert_eq!(&*value, &*md5_of(last)),
                None => fresh += 1,
            }
        }
        assert!((450..550).contains(&fresh), "{fresh} of 1,000 are new");
    }
}

//! The protocols that programs speak. This file is the only one that knows all of them.

pub mod cs3700;
#[cfg(any(test, fuzzing))]
pub mod fuzz;
#[cfg(test)]
mod in_tests_tests;
pub mod kv;
pub mod mit;
pub mod rawnode;
pub mod recorded;

use std::ops::{Deref, DerefMut};

use serde::{Deserialize, Serialize};

use super::schedules::protocol::Protocol;
use super::schedules::trial::TrialPlan;

macro_rules! protocols {
    ($($(#[$attribute:meta])* $variant:ident($settings:ty),)+) => {
        /// One of the protocols with its settings. `web/debugger/protocols` has a descriptor of each.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(tag = "name", rename_all = "camelCase")]
        #[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
        pub enum AnyProtocol {
            $($(#[$attribute])* $variant($settings),)+
        }

        impl Deref for AnyProtocol {
            type Target = dyn Protocol;

            fn deref(&self) -> &Self::Target {
                match self {
                    $(Self::$variant(protocol) => protocol,)+
                }
            }
        }

        impl DerefMut for AnyProtocol {
            fn deref_mut(&mut self) -> &mut Self::Target {
                match self {
                    $(Self::$variant(protocol) => protocol,)+
                }
            }
        }
    };
}

protocols! {
    #[serde(rename = "course")]
    Cs3700(cs3700::Cs3700),
    Lab(mit::Lab),
    Kv(kv::Kv),
    RawNode(rawnode::RawNode),
}

/// For a program that speaks none of them.
pub const PROTOCOLS: &str = "The search supports the course’s protocol (Python, or JavaScript on our \
                         Server class; JSON over UDP, started as PROGRAM PORT ID OTHER_ID…, \
                         first message \"hello\"), the Raft and \
                         the key-value service of MIT’s 6.824 or 6.5840, etcd-io/raft and TinyKV (Go).";

/// What a worker needs for a trial, apart from the program.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct TrialJob {
    pub protocol: AnyProtocol,
    pub plan: TrialPlan,
}

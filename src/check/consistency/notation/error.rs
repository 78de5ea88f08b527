//! Says where a typed history is wrong, and what to write instead.

use super::{CLIENTS_MAX, Mistake, NotationError, REQUESTS_MAX};
use std::fmt;

/// How much of a wrong line is quoted, in characters.
const QUOTED_MAX: usize = 24;

impl fmt::Display for NotationError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, found, mistake } = self;
        let advice = match mistake {
            Mistake::Empty => {
                return formatter.write_str(
                    "there are no requests; write a line for each client, such as P1: W(x)a R(x)b",
                );
            }
            Mistake::NotARequest => {
                "this isn't a request; write W(x)1 or R(x)1, and a colon after a client's name"
            }
            Mistake::NoValue => {
                "this needs exactly one value; write W(x)1 or R(x)1, or ask with R(x)?"
            }
            Mistake::Condition => {
                "a condition needs two values and its result; write CAS(x,1,2)true, CAS(x,1,2)false, or CAS(x,1,2)@3-? if it got no reply"
            }
            Mistake::OpenBar => "this bar has no end; write |--Wx1--|",
            Mistake::Times => {
                "these times don't fit; write whole numbers from call to reply, as in @3-8, or @3-? if there was no reply"
            }
            Mistake::MixedTimes => {
                "only some requests have times; give them to all, as in W(x)1@3-8, or to none"
            }
            Mistake::Initial => "all keys share one initial value; write initial: 0",
            Mistake::TooManyRequests => {
                &format!("the history is too long; keep at most {REQUESTS_MAX} requests")
            }
            Mistake::TooManyClients => {
                &format!("there are too many clients; keep at most {CLIENTS_MAX}")
            }
        };
        write!(
            formatter,
            "line {line}, at {:?}: {advice}",
            String::from_iter(found.chars().take(QUOTED_MAX))
        )
    }
}

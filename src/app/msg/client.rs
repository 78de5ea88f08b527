//! Messages for a client's requests and drafts.

use crate::app::{PutAnswer, UpdateMsg};

/// A client request or an edit to a client's draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientMsg {
    Get,
    /// Writes the draft at once, replacing any siblings in the client's last reply.
    Put,
    Delete,
    /// Writes the merged siblings with their combined context.
    Merge(MergeChoice),
    TypeKey(String),
    AddItem(String),
    RemoveItem(String),
    /// Sets the node that the client asks first. `None` lets it pick one at random.
    ChooseCoordinator(Option<u16>),
    /// Sends one request through this node without changing the draft's coordinator.
    AskOnce(u16, Box<ClientMsg>),
    /// Drops the context so that the next put is a blind write.
    ForgetContext,
    /// Works like `Put`, but first offers a choice if that would drop a sibling.
    PutOrAsk,
    /// Answers the question about siblings that [`Model::put_choice`](crate::app::Model::put_choice) asks before a put is
    /// sent.
    AnswerPut(PutAnswer),
    SetConditional(bool),
    /// Makes the client write without a context, until it's switched off.
    SetBlind(bool),
    /// Works like `PutOrAsk`, but first adds a suggested item to the cart. That's the item that the bar's **Put** button
    /// offers, if any.
    PutProposed,
    /// Retries a put whose condition failed, applying the same change to the value that the reply showed.
    TryAgain,
    SerialGet,
    Update(UpdateMsg),
}

/// A way to resolve siblings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeChoice {
    /// Keeps the items of all siblings.
    Union,
    /// Keeps only the sibling with this ID.
    Keep(u32),
}

//! The Yew context that components use to send messages to the application.

use crate::app::{DataType, MoveWord, Msg, Offer};
use crate::depiction::ValueKind;
use std::rc::Rc;
use yew::prelude::*;

/// A handle for sending messages to the app. It changes only when a lesson's allowed moves or the key's type change, so it
/// rarely causes a re-render.
#[derive(Clone, PartialEq)]
pub(crate) struct AppLink {
    send: Callback<Msg>,
    inspect: Callback<Msg>,
    is_for_setup: bool,
    pub offer: Offer,
    /// The type of each client's key.
    pub data_types: Rc<[DataType]>,
    /// Whether the selected key holds carts or other values.
    pub values: ValueKind,
}

impl AppLink {
    pub(crate) fn new(send: Callback<Msg>, inspect: Callback<Msg>) -> Self {
        Self {
            send,
            inspect,
            is_for_setup: false,
            offer: Offer::default(),
            data_types: Rc::default(),
            values: ValueKind::default(),
        }
    }

    pub(crate) fn offering(&self, offer: Offer, data_types: Rc<[DataType]>) -> Self {
        Self { offer, data_types, ..self.clone() }
    }

    pub(crate) fn with_values(self, values: ValueKind) -> Self {
        Self { values, ..self }
    }

    /// Returns a copy of this handle for editing the setup. Settings changed through it apply from the start of the run.
    pub(crate) fn for_setup(&self) -> Self {
        Self { is_for_setup: true, ..self.clone() }
    }

    fn sender(&self) -> Callback<Msg> {
        if self.is_for_setup { self.send.reform(Msg::for_setup) } else { self.send.clone() }
    }

    /// Returns true if the controls for this kind of move may be shown. Returns false if a lesson forbids the move.
    pub(crate) fn offers(&self, word: MoveWord) -> bool {
        self.offer.has(word)
    }

    pub(crate) fn send(&self, msg: impl Into<Msg>) {
        self.sender().emit(msg.into());
    }

    /// Sends a selection message and shows its panel.
    pub(crate) fn inspect(&self, msg: impl Into<Msg>) {
        self.inspect.emit(msg.into());
    }

    /// Returns a callback that ignores its event and sends `msg`.
    pub(crate) fn sends<E: 'static>(&self, msg: impl Into<Msg>) -> Callback<E> {
        let msg = msg.into();
        self.sender().reform(move |_| msg.clone())
    }

    /// Works like `sends`, but ignores the rest of a double click, which would land on whatever the first click brought up.
    pub(crate) fn sends_once(&self, msg: impl Into<Msg>) -> Callback<MouseEvent> {
        let msg = msg.into();
        self.reads(
            move |event: MouseEvent| if event.detail() <= 1 { Some(msg.clone()) } else { None },
        )
    }

    /// Returns a callback that sends the selection message `msg` and shows the selection's panel.
    pub(crate) fn inspects<E: 'static>(&self, msg: impl Into<Msg>) -> Callback<E> {
        let msg = msg.into();
        self.inspect.reform(move |_| msg.clone())
    }

    /// Returns a callback that maps its event to an optional message and sends it.
    pub(crate) fn reads<E: 'static>(
        &self,
        read: impl Fn(E) -> Option<Msg> + 'static,
    ) -> Callback<E> {
        let send = self.sender();
        Callback::from(move |event| {
            if let Some(msg) = read(event) {
                send.emit(msg);
            }
        })
    }
}

impl Default for AppLink {
    /// Returns a no-op link for components rendered outside the application.
    fn default() -> Self {
        Self::new(Callback::noop(), Callback::noop())
    }
}

#[hook]
pub(crate) fn use_link() -> AppLink {
    use_context().unwrap_or_default()
}

//! Messages of the lesson editor.

/// An action in the lesson editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordMsg {
    /// Turns the user's current run into lesson steps.
    Begin,
    Close,
    Type(RecordField, String),
    /// Enables or disables a step's question.
    SetAsking(usize, bool),
    /// Downloads the lesson if it is valid.
    Save,
    /// Previews the lesson if it is valid.
    Try,
}

/// A text field in the lesson editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordField {
    Title,
    /// The question the whole lesson answers.
    Question,
}

//! Checks that labels follow the run, where one case is enough.

use crate::app::{ClusterMsg, FileMsg, LessonFile, LessonMsg, Model, update};
use crate::dynamo::policy::QuorumMode::{Sloppy, Strict};
use crate::dynamo::policy::{Knob, KnobValue};

fn in_lesson(name: &str, text: &str, step: usize) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("lesson={name}&step={step}")));
    update(&mut model, LessonMsg::Fetched(LessonFile::Lesson(name.into()), Some(text.to_owned())));
    assert!(model.is_in_lesson());
    model
}

#[test]
fn the_quorum_mode_is_the_one_in_effect() {
    let mut model = Model::new();
    for (preset, mode) in [("cassandra", Some(Strict)), ("mysql", None), ("dynamo", Some(Sloppy))] {
        update(&mut model, FileMsg::ChoosePreset(preset));
        assert_eq!(model.system().mode, mode, "{preset}");
    }
    update(&mut model, ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(false)));
    assert_eq!(model.system().mode, Some(Strict));
}

#[test]
fn a_lesson_shows_the_quorum_mode_once_it_has_named_it() {
    let cap =
        |step| in_lesson("cap", include_str!("../../../lessons/cap.json"), step).lesson_mode();
    assert_eq!([2, 3, 5].map(cap), [Some(Strict), Some(Sloppy), Some(Strict)]);
    let early = in_lesson("quorum", include_str!("../../../lessons/quorum.json"), 4);
    assert_eq!(early.lesson_mode(), None);
}

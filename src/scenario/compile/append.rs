//! Compiles one more step for a script that is already playing.

use super::scope::Scope;
use super::step;
use crate::limits::KEYS_MAX;
use crate::scenario::compiled::Scenario;
use crate::scenario::error::Problems;
use crate::scenario::format::ScenarioStep;
use crate::scenario::place::Place;
use crate::scenario::read::Unread;
use crate::sim::names::Names;
use std::rc::Rc;

impl Scenario {
    /// Adds the step `given` to the script, unless it has errors. `names` holds the names that the run has used so far.
    pub(in crate::scenario) fn append(
        &mut self,
        given: &ScenarioStep,
        names: &Names,
        problems: &mut Problems,
    ) {
        let place = &Place::Root;
        let mut scope = Scope::new(&[given], true, Unread::default(), &self.setup, true, problems);
        scope.go_on_from(self.so_far.as_ref().clone());
        scope.add_keys_of(names);
        let earlier_ops = scope.op_names.len();
        let planned = step::step(&mut scope, given, place);

        if scope.keys.len() > KEYS_MAX as usize {
            scope.problems.too_many(place, scope.keys.len(), "keys", KEYS_MAX);
        }
        if !scope.watched.is_empty() {
            let sentence = "this expectation watches the whole run; put it in the file's script";
            scope.error(place, sentence);
        }
        if let Some(actor) = scope.names.actors.get(self.setup.names.actors.len()) {
            let sentence = format!(
                "unknown actor \"{actor}\"; name a node or a client, or put the step in the file's script"
            );
            scope.error(place, sentence);
        }
        if scope.problems.has_errors() {
            return;
        }
        self.so_far = Rc::new(scope.so_far());
        // A lesson's requests follow the script's, and never ran.
        self.op_names.truncate(earlier_ops);
        self.op_names.extend(scope.op_names.drain(earlier_ops..));
        self.steps.extend(planned);
    }
}

impl Scope<'_> {
    fn add_keys_of(&mut self, names: &Names) {
        for (key, _) in names.keys() {
            self.keys.insert(Rc::clone(key));
            self.used_keys.insert(key.to_string());
            self.default_key = Some(Rc::clone(key));
        }
        if names.key_count() > 1 {
            self.default_key = None;
        }
    }
}

//! Compiles `all`, `any` and `not`, and the `as` bindings inside them.

use super::claim;
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::{AllOf, Binding, Expected, Subject};
use crate::scenario::format::Expect;
use crate::scenario::place::Place;
use std::rc::Rc;

/// The names that enclosing expectations define with `as`. Each name is bound to an operation at run time.
#[derive(Debug, Default)]
pub(in crate::scenario::compile) struct BindingScope {
    names: Vec<Rc<str>>,
    /// The name of the enclosing field that hides outer `as` names, such as `trial`, and the names that it hides.
    outer: Option<(&'static str, Vec<Rc<str>>)>,
    /// Whether the compiler is inside a `once` or an `always`, which check one moment at a time.
    is_momentary: bool,
    /// The indexes of the `as` names that expectations have referenced so far.
    met: Vec<usize>,
}

impl Scope<'_> {
    /// Resolves an `as` name or an operation id.
    pub(super) fn subject(&mut self, name: &str, place: &Place<'_>) -> Subject {
        match self.meant.names.iter().position(|meant| meant.as_ref() == name) {
            Some(at) => {
                self.meant.met.push(at);
                Subject::Chosen(at)
            }
            None => match &self.meant.outer {
                Some((head, names)) if names.iter().any(|meant| meant.as_ref() == name) => {
                    let sentence = format!(
                        "\"{name}\" is defined outside {head}; move the \"some\" that defines it \
                         inside"
                    );
                    self.error(place, sentence);
                    Subject::Chosen(usize::MAX)
                }
                _ => Subject::Scripted(self.op(name, place)),
            },
        }
    }

    /// Returns true if an enclosing expectation defines this `as` name.
    pub(super) fn is_bound(&self, name: &str) -> bool {
        self.meant.names.iter().any(|meant| meant.as_ref() == name)
    }

    /// Returns the name of the enclosing `once` or `always` expectation, if there is one.
    pub(super) fn moment(&self) -> Option<&'static str> {
        self.meant.outer.as_ref().filter(|_| self.meant.is_momentary).map(|(head, _)| *head)
    }

    /// Returns true if the current expectation is directly inside a `trial`, which runs steps in a copy of the run.
    pub(super) fn is_tried(&self) -> bool {
        self.meant.outer.as_ref().is_some_and(|(head, _)| *head == "trial")
    }

    /// Calls `within` while the enclosing expectations' `as` names are hidden. It's for expectations that check another
    /// state of the run.
    pub(in crate::scenario::compile) fn elsewhere<T>(
        &mut self,
        (head, is_momentary): (&'static str, bool),
        within: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let outer = std::mem::take(&mut self.meant);
        self.meant.outer = Some((head, outer.names.clone()));
        self.meant.is_momentary = is_momentary;
        let done = within(self);
        self.meant = outer;
        done
    }

    fn mean(&mut self, name: &str, place: &Place<'_>) {
        if self.ops.contains_key(name) {
            self.error(
                place,
                format!("\"{name}\" is already an operation's id; choose another name"),
            );
        } else if self.is_bound(name) {
            self.error(
                place,
                format!("\"{name}\" already names another operation; choose another name"),
            );
        }
        let name = self.name(name, place);
        self.meant.names.push(name);
    }
}

pub(super) fn claim_of_forms(
    scope: &mut Scope<'_>,
    given: &Expect,
    place: &Place<'_>,
) -> Option<Expected> {
    if let Some(given) = &given.all {
        return all(scope, ("all", given), place).map(Expected::All);
    }
    if let Some(given) = &given.any {
        let forms = given.iter().enumerate();
        let forms: Vec<_> = forms.map(|(at, form)| claim(scope, form, &place.item(at))).collect();
        require_non_empty(scope, given, place)?;
        return forms.into_iter().collect::<Option<_>>().map(Expected::Any);
    }
    let form = claim(scope, given.not.as_ref()?, place)?;
    Some(Expected::Not(Box::new(form)))
}

/// Compiles expectations that must all hold. Returns `None` if the list is empty or one fails to compile.
pub(in crate::scenario::compile) fn all(
    scope: &mut Scope<'_>,
    (list, given): (&'static str, &[Expect]),
    place: &Place<'_>,
) -> Option<AllOf> {
    require_non_empty(scope, given, place)?;
    let before = scope.meant.names.len();
    let names = given.iter().enumerate();
    let names: Vec<(usize, &str)> =
        names.filter_map(|(at, form)| Some((at, form.some.as_ref()?.name.as_deref()?))).collect();
    for (at, name) in &names {
        scope.mean(name, &place.item(*at).field("some").field("as"));
    }
    let after = scope.meant.names.len();
    let mut met = std::mem::take(&mut scope.meant.met);
    let (mut forms, mut due) = (Vec::with_capacity(given.len()), Vec::with_capacity(given.len()));
    let mut is_used = vec![false; names.len()];
    for (at, form) in given.iter().enumerate() {
        let claim = claim(scope, form, &place.item(at));
        let own: Vec<usize> =
            scope.meant.met.iter().filter(|met| (before..after).contains(met)).copied().collect();
        own.iter().for_each(|met| is_used[met - before] = true);
        met.append(&mut scope.meant.met);
        due.push(own.iter().max().map_or(0, |last| last + 1 - before));
        forms.push(claim);
    }
    scope.meant.met = met;
    scope.meant.names.truncate(before);
    for ((at, name), _) in names.iter().zip(is_used).filter(|(_, is_used)| !is_used) {
        let place = place.item(*at);
        let sentence = format!("no other expectation in this list uses \"{name}\"");
        scope.problems.warn(&place.field("some").field("as"), sentence);
    }
    let forms: Vec<Expected> = forms.into_iter().collect::<Option<_>>()?;
    let meant = names.into_iter().filter_map(|(at, name)| match &forms[at] {
        Expected::Some { filter, .. } => {
            Some(Binding { name: Rc::from(name), filter: filter.clone() })
        }
        _ => None,
    });
    Some(AllOf { list, meant: meant.collect(), forms, due })
}

fn require_non_empty(scope: &mut Scope<'_>, given: &[Expect], place: &Place<'_>) -> Option<()> {
    if given.is_empty() {
        scope.error(place, "the list is empty; add at least one expectation");
        return None;
    }
    Some(())
}

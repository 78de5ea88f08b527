//! What the Versions view claims about sets and counters.

use super::forks::Fork;
use super::{ACTIONS, Claim, Claims, actions};
use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, UpdateMsg, ViewMsg, update};
use crate::checked::narrow;
use crate::depiction::StageView;
use crate::dynamo::crdt::DataType;
use crate::dynamo::value::Value;
use crate::sim::random::{Stream, StreamPurpose};
use crate::text::page::merging::{ITEMS, number};

fn next(data_type: DataType, dice: &mut Stream) -> Vec<Msg> {
    let (client, node) = (narrow::<u16>(dice.below(2)), narrow::<u16>(dice.below(5)));
    let item = *actions::pick(dice, &ITEMS[..3]).expect("an item");
    let ask = |msg| Msg::Client(client, ClientMsg::AskOnce(node, Box::new(msg)));
    match (dice.below(10), data_type) {
        (0, _) => vec![ClusterMsg::CutOff(vec![node]).into()],
        (1, _) => vec![ClusterMsg::heal().into()],
        (2, _) => vec![ask(ClientMsg::Get)],
        (3..=5, DataType::Set) => vec![ask(UpdateMsg::Remove(item.into()).into())],
        (3, _) => vec![ask(UpdateMsg::Decrement.into())],
        _ => {
            vec![Msg::Client(client, UpdateMsg::TypeItem(item.into()).into()), ask(ClientMsg::Put)]
        }
    }
}

impl Claims {
    /// Checks that the merged value in the picture is what every replica holds after healing and repair.
    fn merged(&mut self, model: &Model) {
        let depiction = model.depiction();
        let said = &*depiction.stage.drawing.description;
        let mut copies = said.split(". ").filter_map(|it| it.split_once(": "));
        let result = copies.clone().find(|it| it.0.contains("merge")).or_else(|| copies.next());
        let Some((_, shown)) = result else { return };
        let shown = shown.trim_end_matches('.');
        match Fork::of(model).repaired(&model.run.selection.key) {
            Some(Value::Text(total)) => {
                let total = number(total.parse().expect("a total"));
                self.check(Claim::MergedTotal, shown.ends_with(&format!("total {total}")), said);
            }
            Some(Value::Cart(items)) => {
                let kept =
                    shown.split(", ").filter(|it| !it.ends_with("removed") && *it != "empty");
                let mut kept: Vec<&str> = kept.filter_map(|it| it.split(' ').next()).collect();
                kept.sort_unstable();
                self.check(Claim::MergedItems, items.iter().map(|it| &**it).eq(kept), said);
            }
            _ => {}
        }
    }

    pub(super) fn play_merging(&mut self, seed: u64) {
        let (mut model, mut dice) = (Model::new(), Stream::new(seed, StreamPurpose::Practice));
        let systems = [
            ("riak", DataType::Set),
            ("riak", DataType::Counter),
            ("cassandra", DataType::Counter),
        ];
        let (preset, data_type) = *actions::pick(&mut dice, &systems).expect("a system");
        self.place = format!("seed {seed}: {preset} {data_type:?}");
        update(&mut model, FileMsg::ChoosePreset(preset));
        update(&mut model, Msg::Client(0, UpdateMsg::ChooseType(data_type).into()));
        update(&mut model, ViewMsg::ShowView(StageView::Versions));
        for _ in 0..ACTIONS {
            for msg in [(); 2].into_iter().flat_map(|()| next(data_type, &mut dice)) {
                self.place += &format!(" {msg:?}");
                update(&mut model, msg);
            }
            actions::wait(&mut model, &mut dice);
            // A request that is still on its way would change the result.
            if model.history().world().clients().iter().all(|client| client.pending.is_empty()) {
                self.merged(&model);
            }
            self.words(&model);
        }
    }
}

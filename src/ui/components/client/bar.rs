//! A client's requests in the presenter's bar.

use super::{condition, handle, merging, put_and_get, siblings};
use crate::app::{DataType, Draft};
use crate::scene::ClientPanel;
use crate::text::page::{self, workbench};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ClientButtonsProps {
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
}

#[component]
pub(crate) fn ClientButtons(props: &ClientButtonsProps) -> Html {
    let link = use_link();
    let ClientButtonsProps { panel, draft } = props;
    let requests = match draft.data_type(&panel.form) {
        DataType::Plain => put_and_get(panel.id, draft, condition::is_on(panel, draft, &link)),
        other => merging::buttons(panel.id, other),
    };
    html! {
        <div class="client-buttons" role="group" aria-label={panel.name.clone()} data-values={draft.values.name()}
            aria-description={page::activity(panel.activity).to_string()} data-testid={handle("buttons", panel.id)}>
            { requests }
            <>{ for panel.can_merge.then(|| siblings::resolve(panel, draft, workbench::MERGE, &link)) }</>
        </div>
    }
}

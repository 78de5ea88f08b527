//! Opens and closes the shop, and plays its traffic in real time.

use crate::app::ShopMsg;
use crate::app::model::Model;
use crate::sim::command::Command;

impl Model {
    /// Returns true if the run changed.
    pub(in crate::app) fn run_shop(&mut self, msg: ShopMsg) -> bool {
        self.act(Command::Traffic(match msg {
            ShopMsg::Open(traffic) => Some(traffic),
            ShopMsg::Close => None,
        }))
    }
}

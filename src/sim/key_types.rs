//! Keeps each key to one type. Files and the page ask before they issue a command, because the store has no
//! rule for merging a set with a plain value.

use super::command::{ClientOp, Command};
use super::{fill, traffic};
use crate::dynamo::crdt::{DataType, Update};
use crate::limits::ITEMS_MAX;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Why a command can't write a key, given the key's type and items from earlier commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TypeError {
    Mixed {
        key: Rc<str>,
        is: DataType,
        wanted: DataType,
    },
    TooManyItems(Rc<str>),
    /// A delete of a set or a counter, which isn't simulated.
    Delete(Rc<str>),
}

/// The types of the keys that a list of commands has written.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyTypes {
    written: BTreeMap<Rc<str>, DataType>,
    /// Every item that an add or a remove has named, by key.
    items: BTreeMap<Rc<str>, BTreeSet<Rc<str>>>,
    /// The most carts that any fill command has stored.
    filled: u16,
    /// The most carts that the shop has had.
    shop_carts: u16,
}

impl KeyTypes {
    pub fn of<'a>(commands: impl IntoIterator<Item = &'a Command>) -> Self {
        let mut types = Self::default();
        commands.into_iter().for_each(|command| _ = types.follow(command));
        types
    }

    /// Returns the key's type, or `None` if nothing has written the key.
    pub fn of_key(&self, key: &str) -> Option<DataType> {
        let is_cart = fill::number(key).is_some_and(|cart| cart <= self.filled)
            || traffic::cart_number(key).is_some_and(|cart| cart <= self.shop_carts);
        self.written.get(key).copied().or(is_cart.then_some(DataType::Plain))
    }

    /// Records the keys that `command` writes, with their types. Returns an error if it conflicts with earlier
    /// commands.
    pub fn follow(&mut self, command: &Command) -> Result<(), TypeError> {
        match command {
            Command::Invoke(asked) => self.request(&asked.key, &asked.operation)?,
            Command::Seed(seed) => self.write(&seed.key, DataType::Plain)?,
            // A fill skips the keys that are taken.
            Command::Fill(count) => self.filled = self.filled.max(*count),
            Command::Traffic(Some(shop)) => {
                let is_cart =
                    |key: &str| traffic::cart_number(key).is_some_and(|it| it <= shop.keys);
                let carts = self.written.keys().filter(|key| is_cart(key));
                carts.into_iter().try_for_each(|key| self.check(key, DataType::Plain))?;
                self.shop_carts = self.shop_carts.max(shop.keys);
            }
            _ => {}
        }
        Ok(())
    }

    pub fn request(&mut self, key: &Rc<str>, operation: &ClientOp) -> Result<(), TypeError> {
        match operation {
            ClientOp::Update(update) => self.update(key, update),
            // Only a row has cells.
            ClientOp::Get { cells: Some(_), is_serial: false, .. } => {
                self.check(key, DataType::Plain)
            }
            operation if operation.is_read() => Ok(()),
            ClientOp::Put { value, .. } if value.is_tombstone() => {
                self.write(key, DataType::Plain).map_err(|_| TypeError::Delete(Rc::clone(key)))
            }
            _ => self.write(key, DataType::Plain),
        }
    }

    fn update(&mut self, key: &Rc<str>, update: &Update) -> Result<(), TypeError> {
        self.write(key, update.data_type())?;
        let Some(item) = update.item() else { return Ok(()) };
        let items = self.items.entry(Rc::clone(key)).or_default();
        if items.len() >= ITEMS_MAX as usize && !items.contains(item) {
            return Err(TypeError::TooManyItems(Rc::clone(key)));
        }
        items.insert(Rc::clone(item));
        Ok(())
    }

    fn write(&mut self, key: &Rc<str>, wanted: DataType) -> Result<(), TypeError> {
        self.check(key, wanted)?;
        self.written.insert(Rc::clone(key), wanted);
        Ok(())
    }

    fn check(&self, key: &Rc<str>, wanted: DataType) -> Result<(), TypeError> {
        match self.of_key(key).filter(|is| *is != wanted) {
            Some(is) => Err(TypeError::Mixed { key: Rc::clone(key), is, wanted }),
            None => Ok(()),
        }
    }
}

//! Text for a figure in an article or a slide.

pub(crate) const FULL_PAGE: &str = "Full page";
pub(crate) const FULL_PAGE_TIP: &str = "Full page: opens Quorumscope in a new tab";
pub(crate) const PUT: &str = "Put a cart";
pub(crate) const INVITE: &str = "Put a cart to see where it's stored.";

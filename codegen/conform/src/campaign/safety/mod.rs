//! Keeps requests away from existing data. Nothing here sends a request.
//!
//! The files in [`rules`] decide, and the others gather the evidence. A resource is *own* if this
//! run created it, even if it has since deleted it; `learning` decides that.
//! A value is *named* if the user passed it with `--value`, and *absent* if a `GET` found nothing
//! there (`session::lookup`). A value that the run *made up* is a *unique* name or a *random* ID if
//! it's too unusual to match existing data by chance (`Provenance`).
//!
//! # When a read is sent
//!
//! Unless `--overwrite` names it, a read is withheld if its name says that it deletes data
//! (`Plan::withholds_read`). No request has a value like `clear=true` that the user didn't pass
//! (`guard::has_destructive_value`).
//!
//! # When a write or a `DELETE` is sent
//!
//! Never without `--all`, and never to an unselected operation (`Plan::reason_to_skip`,
//! `Knowledge::reaches_unselected`). The sender only accepts requests that [`gate`] has cleared.
//!
//! **Undeclared methods** have no query or body, and only go to paths that pass check 1 and whose
//! last ID leads to an own, undeleted resource (`guard::allows_undeclared_writes`).
//!
//! **Requests to operations** include cleanup, invalid requests and security probes. Each must
//! pass **all** of these checks in `guard::check_request`, as must a `GET` with a name like
//! `/logout`. `--overwrite` exempts an operation from all but the first.
//!
//! 1. No number in the path could be read as another resource's key ([`rules::path::judge`]).
//! 2. In a bulk `POST`, each record's ID is own, named or random (`targets::is_bulk_for_others`).
//! 3. In a `POST`, `PUT` or `PATCH` (`names::may_select_others`):
//!    - No field that's known to select the resource is missing (`names::lacks_selector`).
//!    - Each name is unique, named, an own ID, or known not to select (`names::is_risky_name`).
//!    - No value is an existing item's key ([`rules::key::clash`]), unless it's named, made up, an
//!      own ID or a reference (`keys::clashes`).
//! 4. The request is **one** of these ([`rules::scope::classify`]). Except in a creation, each ID
//!    in the query or body that could select a resource must also be own, named or random.
//!    - A request to or below an item, like `DELETE /notes/4` ([`rules::item::judge`]). The path's
//!      last ID is own, an unknown name below an own parent, or named (`is_named_item`: naming
//!      note 4 and folder 9 doesn't cover `/folders/1/notes/4`). Any other ID is refused if it's
//!      known to exist, an example, a serial number that may be hidden, or below someone else's
//!      resource. The rest must be absent, or random if they can't be looked up.
//!    - A creation, like `POST /folders/9/notes`. Its parent, if any, passes as an item, or the run
//!      can't create one (`targets::needs_existing_parent`). An ID that it chooses is own, absent,
//!      or random if it can't be looked up (`targets::has_free_key`).
//!    - A `POST` without path parameters whose name suggests no change, like `POST /search`.
//!    - A request to a collection that an own or named ID restricts, like `DELETE /notes?id=4`.
//!    - A `PUT` to an absent singleton, like `PUT /settings`.
//! 5. Each reference, like `{"noteId": 1}`, is **one** of these (`referents::is_forbidden`):
//!    - Named.
//!    - Own, below an own resource, random, absent or not an ID ([`rules::reference`]).
//!    - A number of unknown kind that can't be looked up, if the run has no safer one
//!      (`referents::is_safe_in_any_kind`).
//!    - Needed: the operation failed without it, and the run can't create that kind of resource
//!      (`referents::may_be_needed`).
//! 6. The path doesn't attach an existing resource of a kind that the run could create, unless
//!    it's named (`referents::attaches_existing_by_path`).
//! 7. No lookup finds a leftover under a made-up name (`names::addresses_of_made_up_names`).
//! 8. A `POST` that may act on everything (`actions::is_suspect_post`) is a request to or below an
//!    item, or an own or named ID restricts it (`targets::demands`).
//!
//! The replacements in `session` only help a request pass these checks, and can't bypass them.
//!
//! # Files
//!
//! - `gate` turns an allowed request into one that can be sent. It refuses requests to unselected
//!   operations itself, and calls `guard` for the numbered checks above.
//! - `targets` finds the resources that a path, a filter or a bulk body selects. `path_keys` tracks
//!   whether a path parameter takes an ID or a name.
//! - `names` and `keys` find values that could overwrite an existing item, as in an upsert.
//! - `references` recognizes fields such as `noteId` as references, and `referents` finds out who
//!   owns their targets.
//! - `actions` tells a `POST` like `/trash/empty` from a creation or a search.
//! - `readings` lists how a lenient server may misread a request, such as `true` as the ID 1.
//! - `forecast` asks the guard which operations it can allow, for `--dry-run`.

mod actions;
pub(super) mod forecast;
pub(super) mod gate;
pub(super) mod guard;
mod keys;
mod names;
mod path_keys;
mod readings;
pub(super) mod references;
mod referents;
pub(super) mod rules;
mod targets;

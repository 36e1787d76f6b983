//! Decides whether a `POST` creates a kind of resource. The first rule that applies wins.

/// Evidence about a `POST` whose path ends with a kind's noun but isn't that kind's collection,
/// such as `/pets/{}/notes` for `/notes/{}`.
#[expect(clippy::struct_excessive_bools, reason = "they are independent observations")]
pub(super) struct Namesake {
    /// Its response has the kind's schema, or the kind has no schema to compare with.
    pub(super) returns_kind: bool,
    /// The kind's own collection has a `POST`.
    pub(super) has_other_creator: bool,
    pub(super) is_plural: bool,
    /// The path supplies a parent, like `/pets/{}/notes`, or implies part of a compound key, like
    /// `/user/repos` for `/repos/{owner}/{repo}`.
    pub(super) is_nested: bool,
}

/// What a `POST` does with a kind of resource.
#[derive(Debug, PartialEq)]
pub(super) enum PostRole {
    Creates,
    /// It returns such a resource, which may be an existing one.
    Returns,
    Unrelated,
}

pub(super) fn post_role(post: &Namesake) -> PostRole {
    // `POST /teams/{}/users` may return a membership, whose ID is also some unrelated user's.
    if !post.returns_kind {
        return PostRole::Unrelated;
    }
    // If `POST /users` creates users, this one probably links to an existing user.
    if post.has_other_creator {
        return PostRole::Returns;
    }
    if post.is_plural && post.is_nested { PostRole::Creates } else { PostRole::Returns }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn role_of_a_post() {
        for (returns_kind, has_other_creator, is_plural, is_nested, expected) in [
            (false, false, true, true, PostRole::Unrelated),
            (true, true, true, true, PostRole::Returns),
            (true, false, false, true, PostRole::Returns),
            (true, false, true, false, PostRole::Returns),
            (true, false, true, true, PostRole::Creates),
        ] {
            let post = Namesake { returns_kind, has_other_creator, is_plural, is_nested };
            assert_eq!(post_role(&post), expected);
        }
    }
}

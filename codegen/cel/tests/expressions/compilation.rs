//! Expressions that are refused.

use counterpart_cel::{CompileError, Verdict};

use crate::{compile, evaluate, order};

#[test]
fn faults_are_named() {
    let cases = [
        ("this.name ==", "mismatched input '<EOF>', at character 13"),
        ("this.nmae == ''", "`shop.Order` has no field `nmae`"),
        ("has(this.parent.nmae)", "`shop.Order` has no field `nmae`"),
        ("this.parts.filter(p, true).all(p, p.nmae)", "`shop.Order` has no field `nmae`"),
        ("this.parts.map(p, p.name)[0] > 1", "`>` cannot be called with (string, int)"),
        ("this.parts.all(p, p.name)", "`&&` cannot be called with (bool, string)"),
        ("this.parts.filter(p, 1) == []", "expected a `bool` condition, found `int`"),
        ("this.count != ''", "`!=` cannot be called with (int, string)"),
        ("this.count + this.limit > 0", "`+` cannot be called with (int, uint)"),
        ("1 in this.stock", "`in` cannot be called with (int, map(string, int))"),
        ("this.count.startsWith('a')", "`startsWith` cannot be called with (int, string)"),
        ("this.parts.unique()", "`unique` cannot be called with (list(shop.Order))"),
        ("this.name.all(c, true)", "expected a list or map, found `string`"),
        ("this.name.isIban()", "unknown function `isIban`"),
        ("name == ''", "`name` is not a variable or a fully qualified name"),
        ("rule", "`rule` is not a variable or a fully qualified name"),
        ("this.parts.all(p, true) && p == 1", "`p` is not a variable or a fully qualified name"),
        ("size(this.name)", "expected a `bool` or `string` result, found `int`"),
        ("this.name.matches('[a')", "the pattern `[a` is invalid: a class is not closed"),
        ("", "its `expression` is missing or empty"),
        ("this.words.all(i, w, w != '')", "`all` must be called as `list.all(item, expression)`"),
        (
            "this.wait < duration('1d')",
            "`1d` is not a duration such as `1h30m` (the largest unit is `h`)",
        ),
        (
            "this.wait <= duration('1h 30m')",
            "`1h 30m` is not a duration such as `1h30m` (the largest unit is `h`)",
        ),
        (
            "this.time > timestamp('2030-01-31')",
            "`2030-01-31` is not a time such as `2030-01-31T12:00:00Z`",
        ),
        (
            "this.time.getHours('Paris') > 8",
            "`Paris` is not a time zone such as `Europe/Paris` or `+01:00`",
        ),
    ];
    let found = cases.map(|(expression, _)| (expression, compile(expression).err()));
    let wanted = cases.map(|(one, reason)| (one, Some(CompileError::Invalid(reason.to_owned()))));
    let wrong: Vec<_> = found.iter().zip(&wanted).filter(|(left, right)| left != right).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn messages_can_be_neither_built_nor_named() {
    for expression in ["this == shop.Order{}", "type(this) == shop.Order"] {
        assert!(matches!(compile(expression), Err(CompileError::Unsupported(_))), "{expression}");
    }
}

/// The thread of a test has the same stack as one of tokio.
#[test]
fn the_deepest_expressions_fit_on_the_stack() {
    let shapes: [fn(&str) -> String; 4] = [
        |inner| format!("this.count == 1 ? false : {inner}"),
        |inner| format!("(true ? {inner} : false) == true"),
        |inner| format!("this.numbers.all(n, {inner})"),
        |inner| format!("bool({inner})"),
    ];
    for shape in shapes {
        let all = std::iter::successors(Some("true".to_owned()), |inner| Some(shape(inner)));
        let all: Vec<String> = all.take(40).collect();
        let deepest = &all[all.partition_point(|one| compile(one).is_ok()) - 1];
        assert_eq!(evaluate(deepest, &order("numbers: 1"), 1000), Ok(Verdict::Valid));
        assert_ne!(Some(deepest), all.last());
    }

    let hostile =
        ["(".repeat(5000), "!".repeat(5000) + "1", "this".to_owned() + &".a".repeat(5000)];
    for expression in hostile.into_iter().chain(["1".to_owned() + &" + 1".repeat(2000)]) {
        assert!(compile(&expression).is_err());
    }
}

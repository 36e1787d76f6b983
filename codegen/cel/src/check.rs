//! Finds the type of an expression, which the interpreter does not do.
//!
//! Without it, a misspelled field would only show when a request is refused, and `this != ''` would
//! accept every number. Where a type is not certain it is `dyn`, which fits everywhere.

use cel::IdedExpr;
use cel::common::ast::{
    CallExpr, ComprehensionExpr, EntryExpr, Expr, LiteralValue, MapExpr, SelectExpr, operators,
};
use prost_reflect::DescriptorPool;

use crate::error::CompileError;
use crate::functions::{Style, environment};
use crate::types::Type;
use crate::{literals, signatures};

/// Without optimisations, the interpreter needs up to 53 KB of stack for a level. A thread of tokio
/// has 2 MiB.
const DEEPEST: usize = 24;

const MACROS: [&str; 5] = ["all", "exists", "exists_one", "filter", "map"];

pub(crate) struct Checker<'a> {
    pool: &'a DescriptorPool,
    /// The innermost is the last.
    variables: Vec<(String, Type)>,
    depth: usize,
    /// The values of enums that the expression names, such as `shop.Size.SIZE_LARGE`.
    pub(crate) constants: Vec<(String, i32)>,
    /// Its string literals.
    pub(crate) texts: Vec<String>,
}

impl<'a> Checker<'a> {
    pub(crate) fn new(pool: &'a DescriptorPool, variables: Vec<(String, Type)>) -> Self {
        Self { pool, variables, depth: 0, constants: Vec::new(), texts: Vec::new() }
    }

    pub(crate) fn check(&mut self, expression: &IdedExpr) -> Result<Type, CompileError> {
        // The interpreter reads a name such as `this.a.b` in a loop.
        let levels = match qualified_name(expression) {
            Some(name) if !self.is_variable(&name) => return self.global(&name),
            Some(_) => 0,
            None => 1,
        };
        if self.depth + levels > DEEPEST {
            return Err(CompileError::Unsupported("more than 24 levels of nesting"));
        }

        self.depth += levels;
        let result = match &expression.expr {
            Expr::Literal(literal) => Ok(self.literal(literal)),
            Expr::Ident(name) => Ok(self.variable(name).cloned().unwrap_or(Type::Dyn)),
            Expr::Select(select) => self.select(select),
            Expr::Call(call) => self.call(call),
            Expr::Comprehension(comprehension) => self.comprehension(comprehension),
            Expr::List(list) => self.common(list.elements.iter()).map(Type::list),
            Expr::Map(map) => self.map(map),
            Expr::Struct(_) => Err(CompileError::Unsupported("message literals")),
            Expr::Unspecified => {
                Err(CompileError::Invalid("the expression is incomplete".to_owned()))
            }
        };
        self.depth -= levels;
        result
    }

    fn variable(&self, name: &str) -> Option<&Type> {
        self.variables.iter().rev().find(|(own, _)| own == name).map(|(_, found)| found)
    }

    /// Whether a name such as `this.size` begins with a variable.
    fn is_variable(&self, name: &str) -> bool {
        self.variable(name.split('.').next().unwrap_or(name)).is_some()
    }

    /// The name of a type, or of a value of an enum.
    fn global(&mut self, written: &str) -> Result<Type, CompileError> {
        let name = written.trim_start_matches('.');
        if environment().types().find_type(name).is_some() {
            return Ok(Type::Name);
        }
        if self.pool.get_message_by_name(name).is_some() {
            return Err(CompileError::Unsupported("message names"));
        }

        let value = name.rsplit_once('.').and_then(|(enumeration, value)| {
            self.pool.get_enum_by_name(enumeration)?.get_value_by_name(value)
        });
        let value = value.ok_or_else(|| {
            CompileError::Invalid(format!(
                "`{written}` is not a variable or a fully qualified name"
            ))
        })?;
        self.constants.push((name.to_owned(), value.number()));
        Ok(Type::Int)
    }

    fn literal(&mut self, literal: &LiteralValue) -> Type {
        match literal {
            LiteralValue::Boolean(_) => Type::Bool,
            LiteralValue::Bytes(_) => Type::Bytes,
            LiteralValue::Double(_) => Type::Double,
            LiteralValue::Int(_) => Type::Int,
            LiteralValue::Null => Type::Null,
            LiteralValue::UInt(_) => Type::Uint,
            LiteralValue::String(text) => {
                self.texts.push(text.inner().to_owned());
                Type::String
            }
        }
    }

    fn select(&mut self, select: &SelectExpr) -> Result<Type, CompileError> {
        let operand = self.check(&select.operand)?;
        let field = match &operand {
            Type::Dyn => Some(Type::Dyn),
            Type::Map(key, value) => key.can_be(&Type::String).then(|| (**value).clone()),
            Type::Message(message) => {
                message.get_field_by_name(&select.field).map(|field| Type::of_field(&field))
            }
            _ => None,
        };
        let field = field.ok_or_else(|| {
            CompileError::Invalid(format!("`{operand}` has no field `{}`", select.field))
        })?;
        Ok(if select.test { Type::Bool } else { field })
    }

    fn call(&mut self, call: &CallExpr) -> Result<Type, CompileError> {
        let qualified = qualified_function(call);
        let name = qualified.as_deref().unwrap_or(&call.func_name);
        if MACROS.contains(&name) {
            // The parser has expanded those that have the right arguments.
            let reason = format!("`{name}` must be called as `list.{name}(item, expression)`");
            return Err(CompileError::Invalid(reason));
        }

        let receiver = call.target.as_deref().filter(|_| qualified.is_none());
        let arguments = receiver.into_iter().chain(&call.args).map(|one| self.check(one));
        let arguments = arguments.collect::<Result<Vec<_>, _>>()?;
        if let Some(result) = signatures::operator(&call.func_name, &arguments) {
            return result;
        }

        let style = if receiver.is_some() { Style::Method } else { Style::Function };
        let result = signatures::function(name, style, &arguments)?;
        literals::check(call, style)?;
        Ok(result)
    }

    /// What a macro such as `all` or `map` expands to.
    fn comprehension(&mut self, parts: &ComprehensionExpr) -> Result<Type, CompileError> {
        let item = match self.check(&parts.iter_range)? {
            Type::Dyn => Type::Dyn,
            Type::List(item) | Type::Map(item, _) => *item,
            other => {
                return Err(CompileError::Invalid(format!(
                    "expected a list or map, found `{other}`"
                )));
            }
        };
        let initial = self.check(&parts.accu_init)?;

        let outer = self.variables.len();
        self.variables.push((parts.accu_var.clone(), initial));
        self.variables.push((parts.iter_var.clone(), item));
        let result = if let Some((condition, added)) = appending(&parts.loop_step) {
            // The list starts empty, so only the added items tell its type.
            let condition = condition.map_or(Ok(Type::Bool), |one| self.check(one))?;
            if !condition.can_be(&Type::Bool) {
                return Err(CompileError::Invalid(format!(
                    "expected a `bool` condition, found `{condition}`"
                )));
            }
            self.check(added)?
        } else {
            self.check(&parts.loop_step)?;
            self.check(&parts.result)?
        };
        self.variables.truncate(outer);
        Ok(result)
    }

    fn map(&mut self, map: &MapExpr) -> Result<Type, CompileError> {
        let entries = || {
            map.entries.iter().filter_map(|entry| match &entry.expr {
                EntryExpr::MapEntry(entry) => Some(entry),
                EntryExpr::StructField(_) => None,
            })
        };
        let key = self.common(entries().map(|entry| &entry.key))?;
        let value = self.common(entries().map(|entry| &entry.value))?;
        Ok(Type::map(key, value))
    }

    /// The type that several expressions have.
    fn common<'e>(
        &mut self,
        all: impl Iterator<Item = &'e IdedExpr>,
    ) -> Result<Type, CompileError> {
        let types = all.map(|one| self.check(one)).collect::<Result<Vec<_>, _>>()?;
        Ok(types.into_iter().reduce(|left, right| left.or(&right)).unwrap_or(Type::Dyn))
    }
}

/// The name of a function such as `strings.quote`, whose call looks like that of a method.
pub(crate) fn qualified_function(call: &CallExpr) -> Option<String> {
    let name = format!("{}.{}", qualified_name(call.target.as_deref()?)?, call.func_name);
    environment().function(&name).map(|_| name.clone())
}

/// The condition and the list in a step of `map` or `filter`: `c ? result + [x] : result`.
fn appending(step: &IdedExpr) -> Option<(Option<&IdedExpr>, &IdedExpr)> {
    let Expr::Call(call) = &step.expr else { return None };
    match (call.func_name.as_str(), call.args.as_slice()) {
        (operators::CONDITIONAL, [condition, then, _]) => {
            Some((Some(condition), appending(then)?.1))
        }
        (operators::ADD, [_, added]) if matches!(added.expr, Expr::List(_)) => Some((None, added)),
        _ => None,
    }
}

/// The text of an expression such as `a.b.c`.
fn qualified_name(mut expression: &IdedExpr) -> Option<String> {
    let mut segments = Vec::new();
    loop {
        match &expression.expr {
            Expr::Select(select) if !select.test => {
                segments.push(select.field.as_str());
                expression = &select.operand;
            }
            Expr::Ident(first) => {
                segments.push(first);
                segments.reverse();
                return Some(segments.join("."));
            }
            _ => return None,
        }
    }
}

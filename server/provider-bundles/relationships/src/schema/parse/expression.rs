//! Parses expressions. `+` binds tightest, then `&`, then `-`; each is left-associative.

use super::{Kind, Parser, SchemaError};
use crate::schema::syntax::Expression;

/// Maximum nesting of parentheses. A check recurses this deep in each of its fifty steps, and must
/// not overflow the stack.
const MAX_OPEN: usize = 8;

/// Builds an expression from its operands.
type Join = fn(Vec<Expression>) -> Expression;
/// Returns the operands of an expression with the same operator, or the expression itself.
type Parts = fn(Expression) -> Result<Vec<Expression>, Expression>;

impl Parser<'_> {
    pub(super) fn expression(&mut self) -> Result<Expression, SchemaError> {
        self.operands("-", Self::intersection, Expression::Exclusion, |part| match part {
            Expression::Exclusion(parts) => Ok(parts),
            other => Err(other),
        })
    }

    fn intersection(&mut self) -> Result<Expression, SchemaError> {
        self.operands("&", Self::union, Expression::Intersection, |part| match part {
            Expression::Intersection(parts) => Ok(parts),
            other => Err(other),
        })
    }

    fn union(&mut self) -> Result<Expression, SchemaError> {
        self.operands("+", Self::operand, Expression::Union, |part| match part {
            Expression::Union(parts) => Ok(parts),
            other => Err(other),
        })
    }

    /// Parses operands that are separated by one operator. Like SpiceDB, it flattens nested
    /// expressions with the same operator. For `-`, where the order matters, only the first operand
    /// is flattened.
    fn operands(
        &mut self,
        sign: &'static str,
        operand: fn(&mut Self) -> Result<Expression, SchemaError>,
        join: Join,
        parts: Parts,
    ) -> Result<Expression, SchemaError> {
        let first = operand(self)?;
        if self.kind() != Kind::Sign(sign) {
            return Ok(first);
        }
        let mut all = parts(first).unwrap_or_else(|other| vec![other]);
        while self.sign(sign) {
            let next = operand(self)?;
            if sign == "-" {
                all.push(next);
            } else {
                all.extend(parts(next).unwrap_or_else(|other| vec![other]));
            }
        }
        Ok(join(all))
    }

    fn operand(&mut self) -> Result<Expression, SchemaError> {
        if self.kind() == Kind::Sign("(") {
            return self.parenthesis();
        }
        if self.take(Kind::Word("nil")) {
            return Ok(Expression::Nil);
        }
        let name = self.relation()?;
        if !self.sign("->") {
            return Ok(Expression::Member(name));
        }
        let target = self.relation()?;
        if self.kind() == Kind::Sign("->") {
            return Err(self.unsupported(
                "arrows cannot be chained; define a permission on the type in between",
            ));
        }
        Ok(Expression::Arrow(name, target))
    }

    fn parenthesis(&mut self) -> Result<Expression, SchemaError> {
        if self.open == MAX_OPEN {
            return Err(
                self.unsupported("parentheses are nested too deeply; the maximum is 8 levels")
            );
        }
        self.next += 1;
        self.open += 1;
        let inside = self.expression()?;
        self.open -= 1;
        self.expect(")")?;
        Ok(inside)
    }
}

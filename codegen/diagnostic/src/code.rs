//! Codes of diagnostics, and the macro that declares them.

/// A kind of diagnostic, with the page that explains it.
#[derive(Debug, PartialEq, Eq)]
pub struct Code {
    /// A stable number such as `CP0001`, which is never reused.
    pub id: &'static str,
    /// A short summary of the problem, in lowercase and without a final period.
    pub title: &'static str,
    /// The lines of the explanation: the rule, an example that violates it, and the corrected
    /// example.
    pub page: &'static [&'static str],
    pub server_rule: ServerRule,
}

/// Whether a code stops a server from being generated.
///
/// A server does all that its contract says. So a code can't be `Plain` if it reports a security
/// requirement or a restriction of requests that has no effect. An instance that leaves nothing
/// unprotected opts out with [`harmless`](crate::Diagnostic::harmless).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerRule {
    /// Servers get the severity that the code is reported with.
    Plain,
    /// An error for servers, unless `accept` lists the code.
    Acceptable,
    /// An error for servers, which `accept` can't lift.
    Error,
}

impl Code {
    /// The explanation in Markdown, as `counterpart explain` prints it.
    ///
    /// ```
    /// use counterpart_diagnostic::codes;
    ///
    /// let page = codes::load::VERSION.explain();
    /// assert!(page.starts_with("# CP0001: unsupported OpenAPI version\n\n"));
    /// ```
    #[must_use]
    pub fn explain(&self) -> String {
        let mut page = format!("# {}: {}\n\n", self.id, self.title);
        for line in self.page {
            page.push_str(line.strip_prefix(' ').unwrap_or(line));
            page.push('\n');
        }
        page
    }
}

impl std::fmt::Display for Code {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.id)
    }
}

/// Declares codes. The doc comment of each becomes its explanation.
macro_rules! codes {
    ($($(#[doc = $page:literal])* $name:ident = $id:literal $title:literal $rule:ident;)*) => {
        $($(#[doc = $page])* pub const $name: &$crate::Code = &$crate::Code {
            id: $id,
            title: $title,
            page: &[$($page),*],
            server_rule: $crate::ServerRule::$rule,
        };)*
        /// All codes of this module, by number.
        pub const ALL: &[&$crate::Code] = &[$($name),*];
    };
}

pub(crate) use codes;

//! Names of the tables in the store.
//!
//! A built-in kind has its id as table, the kind of a `CustomResourceDefinition` has
//! `ID@WORKSPACE`, and an exported kind has `ID:IDENTITY` in the workspaces of all tenants.
//!
//! Tables that begin with `#` are indexes, which no request can reach. Their comments list the
//! other three parts of a key.

pub(crate) const ACCOUNTS: &str = "serviceaccounts";
pub(crate) const BINDINGS: &str = "apibindings.apis.kcp.io";
pub(crate) const CONFIG_MAPS: &str = "configmaps";
pub(crate) const DEFINITIONS: &str = "customresourcedefinitions.apiextensions.k8s.io";
pub(crate) const EXPORTS: &str = "apiexports.apis.kcp.io";
pub(crate) const NAMESPACES: &str = "namespaces";
pub(crate) const REVIEWS: &str = "subjectaccessreviews.authorization.k8s.io";
pub(crate) const ROLES: &str = "clusterroles.rbac.authorization.k8s.io";
pub(crate) const ROLE_BINDINGS: &str = "clusterrolebindings.rbac.authorization.k8s.io";
pub(crate) const SCHEMAS: &str = "apiresourceschemas.apis.kcp.io";
pub(crate) const SECRETS: &str = "secrets";
pub(crate) const SLICES: &str = "apiexportendpointslices.apis.kcp.io";
pub(crate) const WORKSPACES: &str = "workspaces.tenancy.kcp.io";
pub(crate) const WORKSPACE_TYPES: &str = "workspacetypes.tenancy.kcp.io";

/// (id or path of a workspace, "", "") to its `id`, its `path`, and whether it `hasTenancy` and
/// thus can have children.
pub(crate) const CLUSTERS: &str = "#clusters";
/// (uid of an owner, "", uid of a dependent) to the key of the dependent.
pub(crate) const DEPENDENTS: &str = "#dependents";
/// (workspace, export, table) to a copy of the schema, with which tenants keep their objects when
/// the export is deleted.
pub(crate) const EXPORTED: &str = "#exported";
/// (workspace, "", id of a kind) to its `table`, the uid of the definition or binding as `source`,
/// and `isTerminating`.
pub(crate) const SERVED: &str = "#served";
/// (workspace and name of an export, tenant, binding) to the accepted claims by table.
pub(crate) const TENANTS: &str = "#tenants";
/// (uid of a service account, "", name of a secret) to the token that this secret gets.
pub(crate) const TOKENS: &str = "#tokens";

//! Reads the files of a git revision, including those of its submodules at the commits that it
//! records.

use std::cell::{OnceCell, RefCell};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Component, Path, PathBuf};
use std::process::{Child, ChildStdout, Stdio};

use counterpart_document::load::normalize;

use super::gap::Gap;
use crate::repository::{command, git_in, is_submodule};

/// The number of links that a path may lead through, as on Linux.
const MOST_LINKS: usize = 40;

/// The files of one commit.
pub(super) struct Tree {
    root: Folder,
    /// The top folder of the working tree.
    checkout: PathBuf,
    objects: RefCell<Objects>,
    /// Listed when a path is first missing, since that walks the whole tree.
    detours: OnceCell<Detours>,
}

/// The entries behind which `git cat-file` may not find a file.
struct Detours {
    submodules: Vec<Submodule>,
    links: Vec<Entry>,
}

struct Submodule {
    path: PathBuf,
    /// `None` if the submodule is not checked out, or lacks the commit.
    tree: Option<Tree>,
}

pub(super) enum Object {
    File(Vec<u8>),
    Folder(Folder),
    Missing,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Folder {
    /// The `.git` of a submodule. `None` for the repository of the current folder.
    repository: Option<PathBuf>,
    id: String,
}

pub(super) struct Entry {
    pub(super) path: String,
    mode: String,
    id: String,
}

impl Tree {
    /// Opens the tree with this id in the repository of the current folder.
    pub(super) fn open(id: String, checkout: &Path) -> io::Result<Self> {
        Self::new(Folder { repository: None, id }, checkout)
    }

    fn new(root: Folder, checkout: &Path) -> io::Result<Self> {
        let objects = RefCell::new(Objects::start(root.repository.as_deref())?);
        Ok(Self { root, checkout: checkout.to_owned(), objects, detours: OnceCell::new() })
    }

    pub(super) fn root(&self) -> &Folder {
        &self.root
    }

    /// Follows links. A path in a submodule that cannot be read is an error, and not a missing
    /// file.
    pub(super) fn object(&self, path: &Path) -> io::Result<Object> {
        self.follow(path, MOST_LINKS)
    }

    fn follow(&self, path: &Path, links_left: usize) -> io::Result<Object> {
        if path == Path::new("") {
            return Ok(Object::Folder(self.root.clone()));
        }
        let Some(name) = object_name(&self.root.id, path) else { return Ok(Object::Missing) };
        let object = self.objects.borrow_mut().read(&name)?;
        if !matches!(object, Object::Missing) {
            return Ok(object);
        }
        let Detours { submodules, links } = self.detours()?;
        for submodule in submodules {
            let Ok(inside) = path.strip_prefix(&submodule.path) else { continue };
            let Some(tree) = &submodule.tree else {
                if self.root.repository.is_none() && !is_submodule(&submodule.path) {
                    return Err(io::Error::other(Gap::RemovedSubmodule(submodule.path.clone())));
                }
                return Err(io::Error::other(format!(
                    "submodule `{}` is not checked out or is missing the recorded commit; run \
                     `git submodule update --init`, and `git fetch` inside the submodule, or set \
                     `submodules: recursive` and `fetch-depth: 0` for `actions/checkout`",
                    submodule.path.display()
                )));
            };
            return tree.object(inside);
        }

        // Git doesn't follow a link into a submodule.
        for link in links.iter().filter(|_| links_left > 0) {
            let Ok(inside) = path.strip_prefix(&link.path) else { continue };
            let Object::File(target) = self.objects.borrow_mut().read(&link.id)? else { break };
            let target = Path::new(&link.path).with_file_name(&*String::from_utf8_lossy(&target));
            return self.follow(&normalize(&target.join(inside)), links_left - 1);
        }
        Ok(Object::Missing)
    }

    fn detours(&self) -> io::Result<&Detours> {
        if let Some(detours) = self.detours.get() {
            return Ok(detours);
        }
        let mut entries = self.root.list(&["-r"])?;
        let submodules = entries.iter().filter(|entry| entry.is_submodule()).map(|entry| {
            Submodule { tree: self.open_submodule(entry), path: PathBuf::from(&entry.path) }
        });
        let submodules = submodules.collect();
        entries.retain(Entry::is_link);
        Ok(self.detours.get_or_init(|| Detours { submodules, links: entries }))
    }

    fn open_submodule(&self, entry: &Entry) -> Option<Self> {
        let checkout = self.checkout.join(&entry.path);
        let repository = checkout.join(".git");
        let tree = format!("{}^{{tree}}", entry.id);
        let id = git_in(Some(&repository), &["rev-parse", "--verify", "--quiet", &tree]).ok()?;
        Self::new(Folder { repository: Some(repository), id: id.trim().to_owned() }, &checkout).ok()
    }
}

impl Folder {
    /// The entries that `git ls-tree` lists with these options.
    pub(super) fn list(&self, options: &[&str]) -> io::Result<Vec<Entry>> {
        let arguments = [&["ls-tree", "-z", "--full-tree"], options, &[self.id.as_str()]].concat();
        Ok(git_in(self.repository.as_deref(), &arguments)?
            .split('\0')
            .filter_map(Entry::parse)
            .collect())
    }
}

impl Entry {
    /// Parses `MODE TYPE ID\tPATH`.
    fn parse(line: &str) -> Option<Self> {
        let (facts, path) = line.split_once('\t')?;
        let mut facts = facts.split(' ').map(str::to_owned);
        Some(Self { path: path.to_owned(), mode: facts.next()?, id: facts.nth(1)? })
    }

    pub(super) fn is_link(&self) -> bool {
        self.mode == "120000"
    }

    pub(super) fn is_submodule(&self) -> bool {
        self.mode == "160000"
    }

    pub(super) fn has_extension(&self, extensions: &[&str]) -> bool {
        let found = Path::new(&self.path).extension();
        found.is_some_and(|found| extensions.iter().any(|one| found.eq_ignore_ascii_case(one)))
    }
}

/// `TREE:PATH`. `None` for a path with `..`, which would lead out of the copy, or a line break,
/// which would end a request.
fn object_name(tree: &str, path: &Path) -> Option<String> {
    let names = path.components().map(|part| match part {
        Component::Normal(name) => name.to_str().filter(|name| !name.contains(['\n', '\r'])),
        _ => None,
    });
    Some(format!("{tree}:{}", names.collect::<Option<Vec<_>>>()?.join("/")))
}

/// A running `git cat-file`, which responds to one name after the other.
struct Objects {
    repository: Option<PathBuf>,
    child: Child,
    output: BufReader<ChildStdout>,
}

impl Objects {
    fn start(repository: Option<&Path>) -> io::Result<Self> {
        let mut command = command(repository);
        command
            .args(["cat-file", "--batch", "--follow-symlinks"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.spawn()?;
        let output = BufReader::new(child.stdout.take().expect("the output is piped"));
        Ok(Self { repository: repository.map(Path::to_owned), child, output })
    }

    fn read(&mut self, name: &str) -> io::Result<Object> {
        writeln!(self.child.stdin.as_mut().expect("the input is piped"), "{name}")?;
        let mut header = String::new();
        self.output.read_line(&mut header)?;
        // `ID TYPE SIZE`; `REASON SIZE` for a link that leads nowhere; `NAME missing` or
        // `ID submodule` without content.
        let words: Vec<&str> = header.split_whitespace().collect();
        let last = words.last().ok_or_else(|| io::Error::other("git exited unexpectedly"))?;
        let Ok(size) = last.parse::<u64>() else { return Ok(Object::Missing) };
        let mut content = Vec::new();
        self.output.by_ref().take(size).read_to_end(&mut content)?;
        self.output.read_exact(&mut [0])?;
        Ok(match words.as_slice() {
            [_, "blob", _] => Object::File(content),
            [id, "tree", _] => {
                Object::Folder(Folder { repository: self.repository.clone(), id: (*id).to_owned() })
            }
            _ => Object::Missing,
        })
    }
}

impl Drop for Objects {
    fn drop(&mut self) {
        // This closes the input first, which ends git.
        let _ = self.child.wait();
    }
}

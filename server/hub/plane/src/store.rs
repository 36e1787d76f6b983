//! One ordered map with all objects as JSON text, which takes a fraction of the memory of parsed
//! values.
//!
//! The optional data file has one line with all changes of each request, so a crash never leaves
//! half of a request.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;
use std::sync::Arc;

/// The place of an object. A key whose last parts are empty is a prefix, and stands for all objects
/// below it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct Key {
    pub(crate) table: String,
    pub(crate) cluster: String,
    pub(crate) namespace: String,
    pub(crate) name: String,
}

#[derive(Debug, Default)]
pub(crate) struct Store {
    objects: BTreeMap<Key, Arc<str>>,
    file: Option<File>,
    /// Changes that are not in the file yet. `None` is a removal.
    pending: Vec<(Key, Option<Arc<str>>)>,
}

impl Key {
    pub(crate) fn new(table: &str, cluster: &str, namespace: &str, name: &str) -> Self {
        Self {
            table: table.into(),
            cluster: cluster.into(),
            namespace: namespace.into(),
            name: name.into(),
        }
    }

    pub(crate) fn contains(&self, other: &Self) -> bool {
        let parts = [
            (&self.cluster, &other.cluster),
            (&self.namespace, &other.namespace),
            (&self.name, &other.name),
        ];
        self.table == other.table && parts.iter().all(|(own, other)| own.is_empty() || own == other)
    }
}

impl Store {
    /// Reads the data file, and rewrites it without outdated objects.
    pub(crate) fn load(path: &Path) -> io::Result<Self> {
        // Reading a pipe would never end, and the rewritten file would replace a device.
        if path.metadata().is_ok_and(|found| !found.is_file()) {
            let message = format!("`{}` is not a regular file", path.display());
            return Err(io::Error::new(io::ErrorKind::InvalidInput, message));
        }

        counterpart_files::ignore_unless_shared(counterpart_files::directory(path), &[]);
        let mut store = Self::default();
        let mut old = open_locked(path)?;
        let mut text = Vec::new();
        old.read_to_end(&mut text)?;
        let starts_like_data = text.iter().zip(br#"[[{"table""#).all(|(one, other)| one == other);
        if !starts_like_data && !text.contains(&b'\n') {
            let message = format!("`{}` is not a data file of this program", path.display());
            return Err(io::Error::new(io::ErrorKind::InvalidData, message));
        }
        // The last line is incomplete if the process was killed while it wrote.
        for line in text.split_inclusive(|byte| *byte == b'\n').filter(|line| line.ends_with(b"\n"))
        {
            for (key, object) in serde_json::from_slice::<Vec<(Key, _)>>(line)? {
                store.replace(&key, object);
            }
        }
        let new = path.with_added_extension("new");
        store.file.insert(open_locked(&new)?).set_len(0)?;
        store.pending =
            store.objects.iter().map(|(key, text)| (key.clone(), Some(text.clone()))).collect();
        store.flush()?;
        // The new file stays open and locked, so `write_durably` can't do this.
        File::open(&new)?.sync_all()?;
        std::fs::rename(new, path)?;
        counterpart_files::sync_directory(path)?;
        Ok(store)
    }

    /// Appends the changes since the last call to the file. If this fails, the next call tries
    /// again.
    pub(crate) fn flush(&mut self) -> io::Result<()> {
        if let Some(file) = self.file.as_mut().filter(|_| !self.pending.is_empty()) {
            let length = file.metadata()?.len();
            let line = serde_json::to_string(&self.pending)? + "\n";
            file.write_all(line.as_bytes()).inspect_err(|_| drop(file.set_len(length)))?;
        }
        self.pending.clear();
        Ok(())
    }

    /// Writes or removes an object, and returns the previous one.
    pub(crate) fn replace(&mut self, key: &Key, text: Option<Arc<str>>) -> Option<Arc<str>> {
        self.pending.push((key.clone(), text.clone()));
        match text {
            Some(text) => self.objects.insert(key.clone(), text),
            None => self.objects.remove(key),
        }
    }

    /// Returns null for a missing object.
    pub(crate) fn get(&self, key: &Key) -> Value {
        self.objects.get(key).map_or(Value::Null, |text| parse(text))
    }

    pub(crate) fn has(&self, key: &Key) -> bool {
        self.objects.contains_key(key)
    }

    /// Visits the objects below a prefix, and no others.
    pub(crate) fn below(&self, prefix: Key) -> impl Iterator<Item = (&Key, &Arc<str>)> {
        self.objects.range(prefix.clone()..).take_while(move |(key, _)| prefix.contains(key))
    }

    pub(crate) fn keys_below(&self, prefix: Key) -> Vec<Key> {
        self.below(prefix).map(|(key, _)| key.clone()).collect()
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &Key> {
        self.objects.keys()
    }
}

pub(crate) fn parse(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_default()
}

/// The file contains secrets, so only its owner may read it.
fn open_locked(path: &Path) -> io::Result<File> {
    let file = OpenOptions::new().read(true).append(true).create(true).mode(0o600).open(path)?;
    file.try_lock()?;
    Ok(file)
}

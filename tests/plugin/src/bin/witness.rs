//! Creates the file whose path was appended to the executable: evidence that it ran.

#[path = "faulty/appended.rs"]
mod appended;

fn main() -> std::io::Result<()> {
    std::fs::write(appended::appended_text()?, "")
}

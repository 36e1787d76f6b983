//! A build script for any contract, as a program that the test module `languages` runs:
//! `NAME INPUT [INCLUDE]…`.

fn main() {
    let mut arguments = std::env::args().skip(1);
    let (name, input) = arguments.next().zip(arguments.next()).expect("a name and an input");
    let build = counterpart_build::Build::new(input).name(name);
    arguments.fold(build, counterpart_build::Build::include).compile();
}

//! The types of the test contract, written like generated code.

use counterpart::{Cursor, Text, integer_enum, object, string_enum, text_type, untagged_union};

text_type! {
    pub struct PetName = text_where(&Text { min: 1, max: 16, trim: true, ..Text::ANY });
}

string_enum! {
    pub enum Color {
        Black = "black",
        White = "white",
    }
}

integer_enum! {
    pub enum Size {
        Small = 1,
        Large = 2,
    }
}

object! {
    pub struct Pet, closed {
        pub name: PetName = required "name" value,
        pub age: Option<i32> = optional "age" i32_if(0, 30),
        pub tags: Option<Vec<String>> = optional "tags" items_if(0, 3),
    }
}

object! {
    pub struct PetPatch, closed {
        pub name: Option<PetName> = optional "name" value_if,
        pub age: Option<Option<i32>> = optional "age" i32_if_or_null(0, 30),
    }
}

object! {
    pub struct StoredPet, open {
        pub id: u32 = required "id" u32(0, u32::MAX),
        pub name: String = required "name" string,
    }
}

object! {
    pub struct PetPage, open {
        pub items: Vec<StoredPet> = required "items" items(0, 100),
        pub next_cursor: Option<Cursor<u32>> = optional "next_cursor" with_if(|v| v.cursor(&Text { min: 1, max: 512, ..Text::ANY })),
    }
}

object! {
    pub struct Filter, closed {
        pub color: Option<Color> = optional "color" value_if,
        pub size: Option<Size> = optional "size" value_if,
    }
}

untagged_union! {
    pub enum Names one_of {
        One(String) = text(1, 16),
        Several(Vec<String>) = items(0, 3),
    }
}

object! {
    pub struct Range, closed {
        pub gt: Option<i64> = optional "gt" i64_if(0, 1000),
        pub lt: Option<i64> = optional "lt" i64_if(0, 1000),
    }
}
untagged_union! {
    pub enum When any_of {
        Between(Range) = value,
        At(i64) = i64(0, 1000),
    }
}

string_enum! {
    pub enum Unset {
        Unset = "",
    }
}
untagged_union! {
    pub enum Labels any_of {
        Labels(std::collections::BTreeMap<String, String>) = map_with(|v| v.text(0, 8)),
        Unset(Unset) = value,
    }
}
object! {
    pub struct Line, closed {
        pub price: String = required "price" text(1, 8),
        pub quantity: Option<i64> = optional "quantity" i64_if(1, 99),
        pub labels: Option<Labels> = optional "labels" value_if,
    }
}
object! {
    pub struct Order, closed {
        pub lines: Vec<Line> = required "lines" items(0, 3),
        pub labels: Option<Labels> = optional "labels" value_if,
        pub names: Option<Names> = optional "names" value_if,
    }
}

object! {
    pub struct Echo, open {
        pub text: String = required "text" string,
    }
}

object! {
    pub struct Tick, closed {
        pub n: i32 = required "n" i32(0, 1000),
    }
}

object! {
    pub struct Job, open {
        pub id: u32 = required "id" u32(0, u32::MAX),
        pub running: bool = required "running" boolean,
    }
}

object! {
    pub struct BasicError, open {
        pub message: String = required "message" string,
    }
}

object! {
    pub struct PetCreated, open {
        pub id: u32 = required "id" u32(0, u32::MAX),
    }
}

object! {
    pub struct CreatePetAudit, open {
        pub name: String = required "name" string,
    }
}

object! {
    pub struct ListPetsAudit, open {
        pub item_count: i32 = required "item_count" i32(0, i32::MAX),
    }
}

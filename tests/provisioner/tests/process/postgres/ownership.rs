//! Which databases and roles the provisioner creates, leaves alone, and adopts.

use super::scene::{PASSWORD, Scene, assert_contains, password_file};

/// The name that a resource would have. Nothing exists under it afterwards.
fn derived_name(scene: &Scene, id: &str) -> String {
    let name = scene.apply(id).unwrap();
    scene.remove(id).unwrap();
    name
}

#[track_caller]
fn assert_foreign(scene: &Scene, id: &str, name: &str, kind: &str) {
    let before = scene.parts(name);
    let state = scene.inspect(id).strip_prefix("unknown: ").map(str::to_owned);
    for reason in [
        state,
        scene.plan(id).err(),
        scene.apply(id).err(),
        scene.plan_removal(id).err(),
        scene.remove(id).err(),
    ] {
        let reason = reason.unwrap();
        assert_contains(
            &reason,
            &format!("the {kind} {name} exists, but this provisioner has not created it"),
        );
        assert_contains(
            &reason,
            &format!("adopt --application={} --environment=test --id={id}`", scene.application),
        );
    }
    assert_eq!(scene.parts(name), before);
}

#[test]
fn ids_that_begin_like_the_roles_of_the_system_work() {
    let Some(scene) = Scene::start() else { return };
    for (id, start) in
        [("pg", "db_pg_"), ("pg-shop", "db_pg_shop_"), ("PG.main", "db_pg_main_"), ("pgx", "pgx_")]
    {
        let name = scene.apply(id).unwrap();
        assert!(name.starts_with(start), "{name}");
    }
}

#[test]
fn a_database_or_role_of_somebody_else_is_never_changed() {
    let Some(scene) = Scene::start() else { return };
    let name = derived_name(&scene, "shop-db");
    let other = scene.role("other");
    scene.sql(&format!("CREATE DATABASE {name} TEMPLATE template0 OWNER {}", scene.administrator));
    assert_foreign(&scene, "shop-db", &name, "database");

    // Neither a password file nor the mark of another database is enough.
    scene.world.write(&password_file(&name), "left");
    scene.sql(&format!("ALTER DATABASE {name} OWNER TO {other}"));
    scene.sql(&format!(
        "COMMENT ON DATABASE {name} IS 'Managed by counterpart-provisioner as {name}2'"
    ));
    assert_foreign(&scene, "shop-db", &name, "database");

    std::fs::remove_file(scene.world.file(&password_file(&name))).unwrap();
    scene.sql(&format!(
        "CREATE ROLE {name} LOGIN PASSWORD 'theirs'; ALTER DATABASE {name} OWNER TO {name}"
    ));
    assert_foreign(&scene, "shop-db", &name, "database");

    scene.sql(&format!("DROP DATABASE {name}"));
    scene.world.write(&password_file(&name), "left");
    assert_foreign(&scene, "shop-db", &name, "role");
    scene.psql(&scene.postgres.tls_url_for(&name, "theirs", "postgres"), "SELECT 1").unwrap();
}

#[test]
fn databases_of_earlier_versions_are_ours_and_get_a_mark() {
    let Some(scene) = Scene::start() else { return };
    let name = derived_name(&scene, "shop-db");
    let run = |sql: &str| scene.psql(&scene.url(), &sql.replace("NAME", &name)).unwrap();
    let create_role = || {
        scene.world.write(&password_file(&name), "old");
        run("CREATE ROLE NAME LOGIN PASSWORD 'old'; GRANT NAME TO CURRENT_USER");
    };
    // That version was killed before it created the database.
    create_role();
    assert_eq!(scene.inspect("shop-db"), "absent");
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");

    create_role();
    run("CREATE DATABASE NAME OWNER NAME TEMPLATE template0");
    run("REVOKE ALL ON DATABASE NAME FROM PUBLIC; COMMENT ON DATABASE NAME IS 'The shop''s \\ \
         data'");
    scene.as_application(&name, "CREATE TABLE orders AS SELECT 7 AS id").unwrap();
    assert_eq!(scene.inspect("shop-db"), "present");
    scene.apply("shop-db").unwrap();
    let comment =
        run("SELECT shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = 'NAME'");
    assert_eq!(
        comment,
        format!(
            "The shop's \\ data\nManaged by counterpart-provisioner as {name}; connection limit -1"
        )
    );
    assert_eq!(scene.world.read(&password_file(&name)), "old");
    scene.assert_usable(&name);
}

#[test]
fn a_restored_database_is_adopted_with_its_objects() {
    let Some(scene) = Scene::start() else { return };
    let restorer = scene.role("restorer");
    let neighbour = scene.apply("neighbour").unwrap();
    let copy = format!("{restorer} \"copy'");
    let kept = format!("{restorer}_kept");
    scene.sql(&format!(
        "CREATE DATABASE \"{restorer} \"\"copy'\" OWNER {restorer} TEMPLATE template0"
    ));
    scene.sql(&format!("CREATE DATABASE {kept} OWNER {restorer} TEMPLATE template0"));
    let objects = "CREATE TABLE orders (id serial PRIMARY KEY, number int GENERATED ALWAYS AS IDENTITY);
        INSERT INTO orders VALUES (7); CREATE SCHEMA \"a b\"; CREATE VIEW \"a b\".latest AS TABLE orders;
        CREATE SEQUENCE numbers; CREATE TYPE size AS ENUM ('s'); CREATE TYPE pair AS (a int); CREATE DOMAIN price int;
        CREATE TYPE span AS RANGE (subtype = float8); CREATE FUNCTION one(int) RETURNS int RETURN 1;
        CREATE PROCEDURE nothing() LANGUAGE sql AS ''; CREATE MATERIALIZED VIEW saved AS TABLE orders;
        CREATE TABLE parts (a int) PARTITION BY LIST (a); CREATE TABLE part PARTITION OF parts DEFAULT;
        CREATE STATISTICS related ON id, number FROM orders; SELECT lo_create(5)";
    let url = scene.postgres.tls_url_for(&restorer, PASSWORD, &format!("{restorer}%20%22copy'"));
    scene.psql(&url, objects).unwrap();

    let adopt = |flags: &[&str]| scene.adopt(&scene.url(), "shop-db", flags);
    assert_contains(&adopt(&[]).unwrap_err(), "there is no database shop_db_");
    for (source, expected) in [
        ("typo", "does not exist"),
        ("postgres", "administration"),
        (&neighbour, "another resource"),
    ] {
        assert_contains(&adopt(&["--from", source]).unwrap_err(), expected);
    }
    adopt(&["--from", &copy]).unwrap();
    assert_eq!(scene.inspect("shop-db"), "present");
    let name = scene.apply("shop-db").unwrap();
    scene.assert_usable(&name);
    let changes = "INSERT INTO orders DEFAULT VALUES; DROP SCHEMA \"a b\" CASCADE; DROP SEQUENCE numbers;
        DROP TYPE size, pair, price, span; DROP ROUTINE one, nothing; REFRESH MATERIALIZED VIEW saved; DROP TABLE part;
        DROP STATISTICS related; SELECT lo_unlink(5)";
    scene.as_application(&name, changes).unwrap();
    assert_contains(&adopt(&["--from", &kept]).unwrap_err(), "cannot be renamed");
    assert_eq!(
        scene.sql(&format!("SELECT datdba::regrole FROM pg_database WHERE datname = '{kept}'")),
        restorer
    );

    // A restore by the administrator, under the name of the resource.
    scene.sql(&format!("DROP DATABASE {name} WITH (FORCE)"));
    scene.psql(&scene.url(), &format!("CREATE DATABASE {name} TEMPLATE template0")).unwrap();
    let url = scene.postgres.tls_url_for(&scene.administrator, PASSWORD, &name);
    scene.psql(&url, "CREATE TABLE orders AS SELECT 7 AS id").unwrap();
    assert_foreign(&scene, "shop-db", &name, "database");
    adopt(&[]).unwrap();
    scene.assert_usable(&name);
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");
}

#[test]
fn a_second_administrator_is_told_which_right_it_lacks() {
    let Some(mut scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let second = scene.role("second");
    scene.sql(&format!("ALTER ROLE {second} CREATEDB CREATEROLE"));
    scene.serve(&scene.postgres.tls_url_for(&second, PASSWORD, "postgres"), &[]);
    assert_eq!(scene.inspect("shop-db"), "present");
    if scene.has_version(16) {
        let grant = format!("GRANT \"{name}\" TO \"{second}\" WITH ADMIN OPTION");
        assert_contains(&scene.plan("shop-db").unwrap_err(), &grant);
        assert_contains(&scene.remove("shop-db").unwrap_err(), &grant);
        scene.assert_usable(&name);
        scene.sql(&grant);
    }
    scene.apply("shop-db").unwrap();
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");
}

#[test]
fn an_administrator_without_enough_rights_leaves_nothing_behind() {
    let Some(scene) = Scene::start() else { return };
    let name = derived_name(&scene, "shop-db");
    let administrator = &scene.administrator;
    for right in ["CREATEDB", "CREATEROLE", "INHERIT"] {
        scene.sql(&format!("ALTER ROLE {administrator} NO{right}"));
        if right == "INHERIT" && scene.has_version(16) {
            scene.apply("shop-db").unwrap();
            assert_eq!(scene.inspect("shop-db"), "present");
            scene.remove("shop-db").unwrap();
        } else {
            let advice = format!("run `ALTER ROLE \"{administrator}\" {right}`");
            assert_contains(&scene.plan("shop-db").unwrap_err(), &advice);
            assert_contains(&scene.apply("shop-db").unwrap_err(), &advice);
        }
        assert_eq!(scene.parts(&name), "");
        scene.sql(&format!("ALTER ROLE {administrator} {right}"));
    }
}

#[test]
fn mistakes_in_a_restore_get_advice_that_works() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let boss = scene.role("boss");
    let adopt = |flags: &[&str]| scene.adopt(&scene.url(), "shop-db", flags);
    scene.sql(&format!("ALTER DATABASE {name} RENAME TO {boss}; ALTER ROLE {boss} SUPERUSER"));
    assert_contains(&scene.plan("shop-db").unwrap(), "dropped or renamed");
    assert_contains(&adopt(&[]).unwrap_err(), "use `--from` to adopt");

    scene.sql(&format!("ALTER DATABASE {boss} OWNER TO {boss}"));
    assert_contains(
        &adopt(&["--from", &boss]).unwrap_err(),
        "rerun this command with a superuser's URL",
    );

    scene.sql(&format!("ALTER DATABASE {boss} OWNER TO {name}; ALTER ROLE {name} SUPERUSER"));
    let advice = format!("ALTER ROLE \"{name}\" NOSUPERUSER");
    assert_contains(&adopt(&["--from", &boss]).unwrap_err(), &advice);
    scene.sql(&advice);
    adopt(&["--from", &boss]).unwrap();
    scene.assert_usable(&name);
}

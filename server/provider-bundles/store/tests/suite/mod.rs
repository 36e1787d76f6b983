//! Tests for every database engine. Each gets an empty database.

pub(crate) mod administration;
pub(crate) mod audit;
pub(crate) mod bundles;
pub(crate) mod clouds;
pub(crate) mod concurrency;
pub(crate) mod outbox;
pub(crate) mod relationships;
pub(crate) mod time;
pub(crate) mod world;

/// Runs all tests on one engine. `$open` is an `async fn(&TestClock) -> Option<(Database, _)>`; the
/// second value, such as a temporary directory, is dropped at the end of the test. `None` skips the
/// test.
#[macro_export]
macro_rules! suite {
    ($open:path) => {
        $crate::suite! { $open:
            administration:
                only_real_changes_of_access_are_audited,
                a_subject_is_removed_without_its_namesakes,
                the_log_verifies_at_each_step_of_an_archive;
            audit:
                verification_accepts_an_unchanged_log,
                rows_are_returned_as_written,
                concurrent_rows_are_all_written,
                audit_entries_are_converted,
                a_dropped_change_writes_no_row,
                rows_keep_their_order_when_the_clock_jumps;
            bundles:
                bundles_are_inserted_and_read,
                bundle_slugs_are_unique,
                bundle_ids_are_unique,
                bundles_are_paged_by_slug,
                new_content_publishes_a_version,
                a_new_name_publishes_no_version,
                updates_of_an_old_revision_are_stale,
                versions_are_listed_newest_first,
                bundles_are_deleted_with_their_versions,
                a_dropped_change_has_no_effect,
                the_largest_declaration_can_be_stored,
                the_slug_of_a_deleted_bundle_can_be_reused,
                a_conflict_does_not_end_the_transaction;
            clouds:
                clouds_can_have_their_own_declaration,
                clouds_use_the_latest_version_by_default,
                clouds_can_change_their_declaration_source,
                unusable_bundles_are_reported,
                clouds_of_a_bundle_are_paged_by_id,
                clouds_are_paged_by_slug,
                bundles_in_use_are_not_deleted,
                cloud_updates_of_an_old_revision_are_stale,
                clouds_can_be_deleted,
                cloud_slugs_and_ids_are_unique;
            concurrency:
                concurrent_updates_lose_no_version,
                deletions_race_with_new_clouds,
                one_of_many_equal_slugs_wins,
                cancelled_changes_are_complete_or_absent;
            outbox:
                events_are_claimed_in_order_for_each_object,
                refused_events_wait_and_finally_die,
                dead_events_can_be_retried,
                the_lag_counts_pending_and_dead_events,
                undelivered_events_are_listed,
                event_ids_are_never_reused,
                a_reason_may_contain_nul;
            relationships:
                relationships_are_added_and_deleted,
                relationships_of_one_object_are_deleted,
                relationships_of_deleted_objects_are_found,
                relationships_that_arrive_after_a_deletion_are_found,
                the_log_has_the_latest_change_of_each_relationship,
                only_a_grant_undoes_a_revocation,
                the_progress_of_a_copy_needs_the_current_marker,
                an_announcement_outlasts_later_ones,
                a_follower_of_the_log_misses_no_concurrent_change,
                more_relationships_than_one_statement_takes;
            time:
                updated_at_never_decreases,
                times_are_returned_as_written;
        }
    };
    ($open:path: $($module:ident: $($test:ident),*;)*) => { $($(
        #[tokio::test(flavor = "multi_thread", worker_threads = 4)]
        async fn $test() {
            let clock = suite::world::TestClock::default();
            let Some((store, kept)) = $open(&clock).await else { return };
            suite::$module::$test(store, clock).await;
            drop(kept);
        }
    )*)* };
}

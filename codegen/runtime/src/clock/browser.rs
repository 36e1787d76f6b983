//! The part of `tokio::time` that clients use, over the timers of JavaScript.

use gloo_timers::future::TimeoutFuture;
use send_wrapper::SendWrapper;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, ready};
use std::time::{Duration, SystemTime};
pub(crate) use web_time::Instant;

/// `setTimeout` fires at once if the number of milliseconds does not fit in an `i32`.
const LONGEST_TIMER: u32 = i32::MAX.cast_unsigned();
/// Longer times count as this one, so that adding them to an instant cannot overflow.
const FOREVER: Duration = Duration::from_secs(30 * 365 * 24 * 60 * 60);

pub(crate) fn system_time() -> SystemTime {
    web_time::web::SystemTimeExt::to_std(web_time::SystemTime::now())
}

pub(crate) fn sleep(duration: Duration) -> Sleep {
    Sleep { deadline: Instant::now() + duration.min(FOREVER), timer: None }
}

pub(crate) async fn timeout<F: Future>(duration: Duration, work: F) -> Result<F::Output, Elapsed> {
    let mut work = pin!(work);
    let mut over = sleep(duration);
    std::future::poll_fn(|context| match work.as_mut().poll(context) {
        Poll::Ready(output) => Poll::Ready(Ok(output)),
        Poll::Pending => Pin::new(&mut over).poll(context).map(|()| Err(Elapsed)),
    })
    .await
}

#[derive(Debug)]
pub(crate) struct Elapsed;

pub(crate) struct Sleep {
    deadline: Instant,
    /// Calls are `Send` on every target. The wrapper would panic on another thread, which a page
    /// does not have.
    timer: Option<SendWrapper<TimeoutFuture>>,
}

impl Sleep {
    pub(crate) fn deadline(&self) -> Instant {
        self.deadline
    }

    pub(crate) fn reset(mut self: Pin<&mut Self>, deadline: Instant) {
        *self = Self { deadline, timer: None };
    }
}

impl Future for Sleep {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        loop {
            let left = self.deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return Poll::Ready(());
            }
            let millis = u32::try_from(left.as_millis() + 1).unwrap_or(u32::MAX).min(LONGEST_TIMER);
            let timer =
                self.timer.get_or_insert_with(|| SendWrapper::new(TimeoutFuture::new(millis)));
            ready!(Pin::new(timer).poll(context));
            self.timer = None;
        }
    }
}

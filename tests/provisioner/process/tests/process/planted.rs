//! The kit finds the faults of a provisioner that shares no code with ours.

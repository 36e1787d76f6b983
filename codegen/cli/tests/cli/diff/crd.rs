//! Verdicts on CustomResourceDefinitions.

project: example
unknown_effects: stop
environments:
  staging: {}
target:
  my-project:
    text: Hello

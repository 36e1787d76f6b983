project: example
environments:
  staging: {}
target:
  my-project:
    text: Hello

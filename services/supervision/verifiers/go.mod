module calx/verifiers

go 1.22

require golang.org/x/mod v0.20.0

require github.com/gtank/ristretto255 v0.1.2

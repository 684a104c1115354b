package rules

type Confidence string

const Default Confidence = "D"

package procedure

import "gongzhi/rules"

type Basis struct {
	Text string
	Tag  rules.Confidence
}

var (
	named   = Basis{Text: "D", Tag: rules.Default}
	planted = Basis{Tag: "D"} // want `the tag "D" is a letter`
)

func isDefault(b Basis) bool {
	return b.Tag == "" || b.Tag == "D" // want `the tag "D" is a letter`
}

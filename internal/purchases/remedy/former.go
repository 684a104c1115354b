package remedy

import "gongzhi/internal/procedure"

// storedForm is a Form with the two switches that earlier releases have stored in it. Neither has an effect.
// Whatever reads the form of a case decodes this type.
type storedForm struct {
	Form
	Holds     bool `json:"holds"`
	AnyLetter bool `json:"any_letter"`
}

// Parse decodes a stored form strictly.
func Parse(raw []byte) (Form, error) {
	stored, err := procedure.Decode[storedForm](raw)
	return stored.Form, err
}

package recall

import "gongzhi/procedure/election/electing"

var _ electing.Timer = intake{}

// Hours implements electing.Timer.
func (intake) Hours(raw []byte) (string, error) {
	f, err := Parse(raw)
	return f.Hours, err
}

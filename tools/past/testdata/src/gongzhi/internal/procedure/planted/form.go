package planted

import "gongzhi/internal/procedure"

type Form struct{ Version procedure.StepsVersion }

func check(f, old Form, n int) bool {
	f.Version = max(f.Version, old.Version)
	f.Version = 2                         // want `number of a version`
	f.Version = procedure.StepsVersion(n) // want `number of a version`
	n = int(f.Version)                    // want `number of a version`
	switch f.Version {                    // want `number of a version`
	}
	return f.HasTwoReviews() || f.Version >= old.Version // want `number of a version`
}

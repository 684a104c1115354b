// Package planted has checks that tests miss, and others that they do not.
package planted

import "errors"

var errRefused = errors.New("refused")

// Give gives something to somebody.
func Give(to string, n int) error {
	if to == "" {
		return errRefused
	}
	if err := small(n); err != nil {
		return err
	}
	switch {
	case n < 0:
		return errors.New("less than nothing")
	case to == "me":
		return errors.New("to oneself")
	}
	return nil
}

func small(n int) error {
	if n > 9 {
		return errRefused
	}
	return nil
}

func areaOf(who string) (string, error) { return "/" + who + "/", nil }

// Seen is what somebody sees.
func Seen(who string) (string, error) {
	area, err := areaOf(who)
	return area, err
}

// Keep says what Give would say.
func Keep(n int) error {
	if n > 9 {
		return errRefused
	}
	return Give("you", n)
}

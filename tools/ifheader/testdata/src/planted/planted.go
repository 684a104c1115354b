package planted

type subscription struct {
	url   string
	count int
}

func load() (string, error) { return "", nil }

func unrelated(s *subscription, paused bool) {
	if s.url = "a"; paused { // want "a line of its own"
		return
	} else if s.url = "b"; s.count > 0 { // want "a line of its own"
		return
	}
	if url, _ := load(); paused { // want "a line of its own"
		s.url = url
	}
	if s.count++; s.count > 3 { // want "a line of its own"
		return
	}
	if load(); paused { // want "a line of its own"
		return
	}
	switch s.url = "c"; { // want "a line of its own"
	case paused:
	}
}

func tested(s *subscription) (err error) {
	if s.url, err = load(); err != nil {
		return err
	}
	if s.url, _ = load(); len(s.url) == 0 {
		return nil
	}
	switch url, _ := load(); url {
	case "a":
	}
	switch _, err := load(); {
	case s.count == 0:
	case err != nil:
	}
	return nil
}

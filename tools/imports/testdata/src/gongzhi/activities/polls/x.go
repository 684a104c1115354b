package polls

type Activities struct{}

func (*Activities) OpenPoll() {}

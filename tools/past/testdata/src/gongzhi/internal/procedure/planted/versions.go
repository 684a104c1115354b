package planted

func (f Form) HasTwoReviews() bool { return f.Version < 2 }

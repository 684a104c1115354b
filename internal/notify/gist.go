package notify

// ShowsGist reports whether m says who asks, when and for how much. Those who have a part in the case are told.
func (m Message) ShowsGist() bool {
	switch m.Kind {
	case Opened, Moved, Reopened, Urged, Copied, Early, Yellow, Due, Red, Escalated, Lapsed, Ended, Corrected:
		return true
	}
	return m.IsOwnResult()
}

// titleWithGist returns what templates print as the title, so that a district's own templates have the gist too.
func (m Message) titleWithGist() string {
	if m.Gist == "" {
		return m.Title
	}
	return m.Title + " · " + m.Gist
}

// WithoutGistForGroups renders d anew without the gist if it goes to a robot, whose group has readers without a
// part in the case.
func (d Delivery) WithoutGistForGroups(words Words) (Delivery, error) {
	if d.Channel != Webhook || d.Message.Gist == "" {
		return d, nil
	}
	d.Message.Gist = ""
	var err error
	d.Letter, err = words.Render(FieldsOf(d.Message, d.Person))
	return d, err
}

package admin

import "gongzhi/internal/record"

// Person is somebody in a unit.
type Person struct {
	User     string        `json:"user"`
	Name     string        `json:"name"`
	Disabled bool          `json:"disabled,omitempty"`
	Posts    []record.Post `json:"posts"`
	Waits    bool          `json:"waits,omitempty" doc:"the change holds once a second person has confirmed it (复核)"`
}

// FoundPeople are the first of those who were looked for, colleagues of one's own unit before the others.
type FoundPeople struct {
	People []Person `json:"people" doc:"with the posts that they hold today"`
	More   int      `json:"more" doc:"how many more there are"`
}

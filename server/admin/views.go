package admin

import "gongzhi/internal/record"

// Person is an account with its posts, as other users see it.
type Person struct {
	User     string        `json:"user"`
	Name     string        `json:"name"`
	Disabled bool          `json:"disabled,omitempty"`
	Posts    []record.Post `json:"posts"`
	Waits    bool          `json:"waits,omitempty" doc:"whether the change holds once a second person has confirmed it (复核)"`
}

// FoundPeople is the first page of a search for users, with colleagues of the caller's unit first.
type FoundPeople struct {
	People []Person `json:"people" doc:"the people who were found, with the posts that they hold today"`
	More   int      `json:"more" doc:"the number of further people who match"`
}

package auth

import "gongzhi/procedure"

// LoginInput opens a session.
type LoginInput struct {
	Login    string `json:"login" minLength:"1" maxLength:"64"`
	Password string `json:"password" minLength:"1" maxLength:"256"`
	Code     string `json:"code,omitempty" maxLength:"32" doc:"of the second factor, or a recovery code; without it, whoever has one gets 401 login.code"`
	Notice   int    `json:"notice,omitempty" minimum:"0" doc:"version of the notice about personal data that stood beside the password"`
}

// FactorCode is a code of a second factor.
type FactorCode struct {
	Code string `json:"code" minLength:"6" maxLength:"32"`
}

// ProofInput shows again who one is: the code of whoever has a second factor, the password of everybody else.
type ProofInput struct {
	Code     string `json:"code,omitempty" maxLength:"32"`
	Password string `json:"password,omitempty" maxLength:"256"`
}

// PostInput chooses the post one acts in.
type PostInput struct {
	Post string `json:"post" minLength:"1" maxLength:"80"`
}

// PasswordInput changes one's password.
type PasswordInput struct {
	Old string `json:"old" minLength:"1" maxLength:"256"`
	New string `json:"new" minLength:"1" maxLength:"256"`
}

// NewDelegation lets another person act for oneself (委托授权).
type NewDelegation struct {
	To    string           `json:"to" minLength:"1" maxLength:"64"`
	Kinds []procedure.Kind `json:"kinds" maxItems:"50" required:"false" doc:"empty: every procedure"`
	Begin string           `json:"begin" format:"date"`
	End   string           `json:"end" format:"date"`
}

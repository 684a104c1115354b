package auth

import "gongzhi/internal/procedure"

// LoginInput is the body of a sign-in.
type LoginInput struct {
	Login    string `json:"login" minLength:"1" maxLength:"64" doc:"the login, or a mobile number that only one enabled account has"`
	Password string `json:"password" minLength:"1" maxLength:"256" doc:"the account's password, as typed"`
	Code     string `json:"code,omitempty" maxLength:"32" doc:"the code of the second factor, or a recovery code; without it, whoever has one gets 401 login.code"`
	Notice   int    `json:"notice,omitempty" minimum:"0" doc:"the version of the notice about personal data that stood beside the password"`
}

// DemoEntry names the person of the fictional district as whom a visitor enters.
type DemoEntry struct {
	Login string `json:"login" minLength:"1" maxLength:"64" doc:"a login from GET /demo/accounts"`
}

// FactorCode is a code of a second factor.
type FactorCode struct {
	Code string `json:"code" minLength:"6" maxLength:"32"`
}

// ProofInput is the body of a re-authentication: a code if the user has a second factor, otherwise the password.
type ProofInput struct {
	Code     string `json:"code,omitempty" maxLength:"32"`
	Password string `json:"password,omitempty" maxLength:"256"`
}

// PostInput selects the active post.
type PostInput struct {
	Post string `json:"post" minLength:"1" maxLength:"80"`
}

// PasswordInput is the body of a password change.
type PasswordInput struct {
	Old string `json:"old" minLength:"1" maxLength:"256"`
	New string `json:"new" minLength:"1" maxLength:"256"`
}

// NewDelegation is the body that lets another user act for the caller (委托授权).
type NewDelegation struct {
	To    string           `json:"to" minLength:"1" maxLength:"64"`
	Kinds []procedure.Kind `json:"kinds" maxItems:"50" required:"false" doc:"the procedures that the delegation covers; empty for every procedure"`
	Begin string           `json:"begin" format:"date"`
	End   string           `json:"end" format:"date"`
}

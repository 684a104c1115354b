package rest

type Route struct{}

type Page struct{}

func Get() Route { return Route{} }
